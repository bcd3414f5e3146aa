package io.skep.provision.timer;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.config.ImpliedPackage;
import io.skep.plans.core.model.Resource;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.Scripts;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schedule.Ping;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.EngineFiles;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The {@code ping} block of one timer. Its URLs are secrets, so each has a file beside the script, which only root reads.
 *
 * @param path the names that lead to the block in its resource's spec
 */
public record TimerPing(String timer, List<String> path) {
    private static final String FUNCTION = Scripts.load(TimerPing.class, "ping.sh");
    private static final Value.Source OBSERVED = new Value.Source("", Entries.NONE);

    /** Installs curl on the nodes if anything pings. */
    public static void addCurl(SortedMap<Address, Resource> resources) {
        Optional<Resource> user =
                resources.values().stream().filter(TimerPing::pings).findFirst();
        user.ifPresent(resource -> ImpliedPackage.CURL.addToNodes(resources, resource.location()));
    }

    private static boolean pings(Resource resource) {
        return resource.address().is(Kinds.BACKUP)
                ? new BackupType()
                        .pings(resource.spec()).stream()
                                .anyMatch(ping -> ping.blockIn(resource.spec()).isPresent())
                : resource.address().is(Kinds.SERVICE) && resource.spec().get(Ping.BLOCK) instanceof Entries;
    }

    /**
     * Completes code that calls {@code send_ping}. Without the block, those lines are left out, so that a script stays as
     * earlier releases have installed it.
     */
    static String complete(String code, boolean pings) {
        return pings ? FUNCTION + code : code.replaceAll("(?m)^.*send_ping .*\n", "");
    }

    void write(ApplyContext context, Address host, Entries spec) throws RemoteException, InterruptedException {
        Optional<Entries> block = blockIn(spec);
        if (block.isEmpty()) {
            return;
        }
        Entries urls = context.resolve(block.get());
        for (String outcome : Ping.OUTCOMES) {
            String url = OpaqueValues.reveal(urls.get(outcome)) instanceof Value.Text(String text) ? text : "";
            context.connect(host).upload(url.getBytes(StandardCharsets.UTF_8), fileOf(outcome), "0600");
        }
    }

    /** Returns the spec with the URLs that the host has. */
    Entries read(ReadOnlyConnection host, Entries spec) throws RemoteException, InterruptedException {
        if (blockIn(spec).isEmpty()) {
            return spec;
        }
        Entries urls = Entries.NONE;
        for (String outcome : Ping.OUTCOMES) {
            String url = EngineFiles.readText(host, fileOf(outcome));
            if (!url.isEmpty()) {
                urls = urls.with(outcome, new Value.Secret(Values.text(url), OBSERVED));
            }
        }
        return replaced(spec, path, urls);
    }

    private String fileOf(String outcome) {
        return TimerCommands.stateOf(timer) + "/ping-" + outcome;
    }

    private Optional<Entries> blockIn(Entries spec) {
        Entries block = spec;
        for (String name : path) {
            if (!(block.get(name) instanceof Entries inner)) {
                return Optional.empty();
            }
            block = inner;
        }
        return Optional.of(block);
    }

    private static Entries replaced(Entries owner, List<String> names, Entries block) {
        if (names.isEmpty()) {
            return block;
        }
        Entries inner = (Entries) owner.get(names.getFirst());
        return owner.with(names.getFirst(), replaced(inner, names.subList(1, names.size()), block));
    }
}
