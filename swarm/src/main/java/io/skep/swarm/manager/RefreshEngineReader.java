package io.skep.swarm.manager;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.EngineInfo;
import io.skep.swarm.engineapi.EngineReader;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A client for reads outside an apply. A manager without a leader takes five to ten seconds for each {@code /info}, so its answer is
 * shared by the reads that follow soon after.
 */
final class RefreshEngineReader extends EngineReader {
    private static final Duration REUSE = Duration.ofSeconds(15);

    private final ReadContext context;
    private final Address host;

    private record Answer(EngineInfo info, Instant staleAt) {}

    private record LeaderlessAnswers(Map<Address, Answer> byHost) {}

    RefreshEngineReader(ReadContext context, Address address) throws RemoteException, InterruptedException {
        super(address.label(), context.connectReadOnly(address.host()));
        this.context = context;
        this.host = address.host();
    }

    @Override
    public EngineInfo info() throws RemoteException, InterruptedException {
        Map<Address, Answer> answers = context.cache()
                .computeIfAbsent(LeaderlessAnswers.class, () -> new LeaderlessAnswers(new ConcurrentHashMap<>()))
                .byHost();
        Answer earlier = answers.get(host);
        if (earlier != null && context.now().isBefore(earlier.staleAt())) {
            return earlier.info();
        }
        EngineInfo info = super.info();
        if (info.isManager() && info.swarm().id().isEmpty()) {
            answers.put(host, new Answer(info, context.now().plus(REUSE)));
        }
        return info;
    }
}
