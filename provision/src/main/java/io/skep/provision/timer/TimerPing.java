package io.skep.provision.timer;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.schedule.Ping;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.EngineFiles;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The URLs that one timer calls after a run. They are secrets, so each has a file beside the script, which only root reads.
 *
 * @param path the names that lead to the {@code ping} block in the spec of the timer's resource
 */
record TimerPing(String timer, List<String> path) {
    private static final Value.Source OBSERVED = new Value.Source("", Entries.NONE);

    /** Stores the URLs of a spec on the host. */
    void write(ApplyContext context, Address host, Entries spec) throws RemoteException, InterruptedException {
        Entries block = spec;
        for (String name : path) {
            block = Values.entriesOf(block, name);
        }
        Entries urls = context.resolve(block);
        for (String outcome : Ping.OUTCOMES) {
            String url = OpaqueValues.reveal(urls.get(outcome)) instanceof Value.Text(String text) ? text : "";
            context.connect(host).upload(url.getBytes(StandardCharsets.UTF_8), fileOf(outcome), "0600");
        }
    }

    /** Returns the spec with the URLs that the host has. */
    Entries read(ReadOnlyConnection host, Entries spec) throws RemoteException, InterruptedException {
        Entries urls = Entries.NONE;
        for (String outcome : Ping.OUTCOMES) {
            String url = EngineFiles.readText(host, fileOf(outcome));
            if (!url.isEmpty()) {
                urls = urls.with(outcome, new Value.Secret(Values.text(url), OBSERVED));
            }
        }
        return withBlock(spec, path, urls);
    }

    private String fileOf(String outcome) {
        return TimerCommands.stateOf(timer) + "/ping-" + outcome;
    }

    private static Entries withBlock(Entries owner, List<String> path, Entries block) {
        if (path.isEmpty()) {
            return block;
        }
        Entries inner = Values.entriesOf(owner, path.getFirst());
        return owner.with(path.getFirst(), withBlock(inner, path.subList(1, path.size()), block));
    }
}
