package io.skep.cli.live;

import static io.skep.cli.live.TaggedHosts.tag;

import io.skep.cli.components.Components;
import io.skep.drivers.Driver;
import io.skep.drivers.Site;
import io.skep.plans.apply.Ownership;
import io.skep.plans.apply.Pace;
import io.skep.plans.backends.local.LocalStateStore;
import io.skep.plans.core.state.State;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value.Entries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Stands in for skep. It creates and destroys the hosts with a driver, and stores none of them in the state. */
final class FakeSkep implements SkepProgram {

    enum Fault {
        NONE,
        APPLY_FAILS,
        APPLY_IS_INTERRUPTED,
        APPLY_CRASHES,
        PLAN_HAS_CHANGES,
        RELEASE_IS_IGNORED,
        MACHINE_IS_KEPT,
        NODE_IS_KEPT,
        SUCCESSOR_IS_DOWN,
        DESTROY_LEAVES_A_HOST
    }

    private static final Pattern ANSWER = Pattern.compile("release \\d of [\\w-]+");

    Fault fault = Fault.NONE;

    /** Runs in each apply, once the hosts exist, and may print. */
    Consumer<Consumer<String>> duringApply = _ -> {};

    final List<Map<String, String>> applyEnvironments = new ArrayList<>();

    private final Driver driver;
    private final Map<String, String> files = new HashMap<>();
    private String answer = "";
    private String workerNode = "n2 Ready ";

    FakeSkep(Driver driver) {
        this.driver = driver;
    }

    @Override
    public int run(List<String> args, Map<String, String> environment, Consumer<String> output)
            throws IOException, InterruptedException {
        if (args.equals(List.of("version"))) {
            output.accept("skep v9.9.9");
            return 0;
        }
        Path directory = Path.of(args.getFirst().substring("-chdir=".length()));
        try {
            return switch (args.get(1)) {
                case "validate" -> 0;
                case "plan" -> fault == Fault.PLAN_HAS_CHANGES ? 2 : 0;
                case "apply" -> {
                    applyEnvironments.add(Map.copyOf(environment));
                    yield apply(site(directory, environment), args.contains("-replace=host.worker"), output);
                }
                case "exec" -> exec(args, output);
                case "destroy" -> destroy(site(directory, environment));
                default -> throw new IllegalArgumentException("unexpected command " + args);
            };
        } catch (RemoteException e) {
            throw new IOException(e);
        }
    }

    private int apply(Site site, boolean replaces, Consumer<String> output)
            throws IOException, RemoteException, InterruptedException {
        if (replaces && fault != Fault.MACHINE_IS_KEPT) {
            driver.destroy(site, tag(site, LiveTopology.WORKER));
            files.remove(LiveTopology.WORKER);
        }
        if (replaces && fault != Fault.NODE_IS_KEPT) {
            workerNode = fault == Fault.SUCCESSOR_IS_DOWN ? "n3 Down " : "n3 Ready ";
        }
        for (String host : LiveTopology.HOSTS) {
            driver.create(site, tag(site, host));
        }
        if (answer.isEmpty() || fault != Fault.RELEASE_IS_IGNORED) {
            answer = ANSWER.matcher(Files.readString(site.directory().resolve("main.hcl")))
                    .results()
                    .map(MatchResult::group)
                    .findFirst()
                    .orElseThrow();
        }
        duringApply.accept(output);
        return switch (fault) {
            case APPLY_FAILS -> 1;
            case APPLY_IS_INTERRUPTED -> throw new InterruptedException();
            case APPLY_CRASHES -> throw new IllegalStateException("a bug");
            default -> 0;
        };
    }

    private int exec(List<String> args, Consumer<String> output) {
        if (args.contains("touch")) {
            LiveTopology.HOSTS.forEach(host ->
                    files.put(host, Path.of(args.getLast()).getFileName().toString()));
            return 0;
        }
        String host = args.get(2).substring("-host=".length());
        List<String> lines = switch (args.get(4)) {
            case "docker" ->
                args.contains("node") ? List.of("n1 Ready Leader", workerNode) : List.of("Docker Engine 28.5.0");
            case "ls" -> List.of(files.getOrDefault(host, "docker"));
            default -> List.of(answer);
        };
        lines.forEach(line -> output.accept(host + " | " + line));
        return 0;
    }

    private int destroy(Site site) throws RemoteException, InterruptedException {
        driver.destroy(site, tag(site, LiveTopology.WORKER));
        if (fault != Fault.DESTROY_LEAVES_A_HOST) {
            driver.destroy(site, tag(site, LiveTopology.MANAGER));
        }
        return 0;
    }

    private Site site(Path directory, Map<String, String> environment) {
        Path data = directory.resolve(".skep");
        State state = new LocalStateStore(data, Components.real().types(), Pace.real())
                .load()
                .orElseThrow();
        LiveSettings settings = LiveSettings.read(driver.name(), directory, environment, new LiveSecrets());
        Entries revealed = (Entries) OpaqueValues.reveal(settings.driver());
        return new Site(new Ownership(state.topology(), state.lineage()), directory, data, revealed, _ -> {});
    }
}
