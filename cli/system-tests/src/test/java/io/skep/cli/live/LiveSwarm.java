package io.skep.cli.live;

import static io.skep.cli.live.LiveTopology.HOSTS;
import static io.skep.cli.live.LiveTopology.MANAGER;
import static io.skep.cli.live.LiveTopology.WORKER;

import io.skep.cli.components.Components;
import io.skep.cli.live.LiveReport.Step;
import io.skep.drivers.Site;
import io.skep.plans.apply.Pace;
import io.skep.plans.backends.local.LocalStateStore;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.retry.TimeLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Takes a small swarm through its life with skep's own commands, in the directory of the hosts' site. */
final class LiveSwarm {

    /** These belong to the user's topology. Here they would move the state, or change what a command means. */
    private static final String FOREIGN_VARIABLES = "SKEP_(VAR_.*|CLI_ARGS.*|WORKSPACE|STATE_PASSPHRASE.*)";

    /** A minimal image may have neither curl nor wget, and one without Bash has BusyBox. */
    private static final String FETCH = """
            if command -v bash >/dev/null; then
              exec bash -c 'exec 3<>/dev/tcp/127.0.0.1/$0 && printf "GET / HTTP/1.0\\r\\n\\r\\n" >&3 && timeout $1 cat <&3' "$@"
            fi
            exec timeout "$2" wget -q -O - "http://127.0.0.1:$1/"
            """;

    private static final Duration FETCH_TIMEOUT = Duration.ofSeconds(30);

    private static final String VERSIONS =
            "Docker Engine {{.ServerVersion}} on {{.OperatingSystem}}, {{.KernelVersion}}, {{.Architecture}}";

    private static final String MARKER_DIRECTORY = "/var/lib";
    private static final String MARKER = "skep-live-marker";

    private record Output(int exitCode, List<String> lines) {}

    private final SkepProgram skep;
    private final LiveTopology topology;
    private final TaggedHosts hosts;
    private final Site site;
    private final Map<String, String> environment;
    private final RetryPolicy settling;

    LiveSwarm(
            SkepProgram skep,
            LiveTopology topology,
            TaggedHosts hosts,
            Map<String, String> userEnvironment,
            RetryPolicy settling) {
        this.skep = skep;
        this.topology = topology;
        this.hosts = hosts;
        this.site = hosts.site();
        this.settling = settling;
        this.environment = new TreeMap<>(userEnvironment);
        environment.keySet().removeIf(name -> name.matches(FOREIGN_VARIABLES));
        environment.putAll(topology.variables());
    }

    /** Writes the topology and has skep check it. Creates nothing in the account. */
    void validate() throws Violation, IOException, InterruptedException {
        write(1);
        succeed("validate");
    }

    /** Returns the steps, the first of which reports the versions on the manager. */
    List<Step> steps(Consumer<String> versions) {
        return List.of(
                new Step("Create the swarm", () -> create(versions)),
                new Step("The service answers", () -> expectAnswer(1)),
                new Step("The plan is empty", this::expectEmptyPlan),
                new Step("Release a change", this::release),
                new Step("Replace the worker", this::replaceWorker),
                new Step("Destroy the swarm", () -> succeed("destroy", "-auto-approve")),
                new Step("Nothing is left", hosts::expectNothingLeft));
    }

    private void create(Consumer<String> versions) throws Violation, IOException, InterruptedException {
        createState();
        succeed("apply", "-auto-approve");
        awaitWorkerNode();
        versions.accept(String.join("\n", exec(MANAGER, "docker", "info", "--format", VERSIONS)));
    }

    /** An apply would choose a lineage of its own. With this one, the clean-up knows the tags whatever skep does. */
    private void createState() throws InterruptedException {
        LocalStateStore store =
                new LocalStateStore(site.dataDirectory(), Components.real().types(), Pace.real());
        try (StateLock _ = store.lock("live", Duration.ZERO)) {
            store.create(site.owner().topology(), site.owner().lineage());
        }
    }

    private void release() throws Violation, IOException, InterruptedException {
        write(2);
        succeed("apply", "-auto-approve");
        expectAnswer(2);
    }

    /** Tells the machines apart by a file, because on Google Cloud a successor has the same ID. */
    private void replaceWorker() throws Violation, IOException, InterruptedException {
        String node = awaitWorkerNode();
        succeed("exec", "-all", "--", "touch", MARKER_DIRECTORY + "/" + MARKER);
        succeed("apply", "-auto-approve", "-replace=host." + WORKER);
        List<String> files = exec(WORKER, "ls", MARKER_DIRECTORY);
        expect("the worker is a new machine", !files.isEmpty() && !files.contains(MARKER));
        expect(
                "the manager is the same machine",
                exec(MANAGER, "ls", MARKER_DIRECTORY).contains(MARKER));
        expect("the worker is a new node", !awaitWorkerNode().equals(node));
        expectAnswer(2);
        expectEmptyPlan();
    }

    private void expectEmptyPlan() throws Violation, IOException, InterruptedException {
        expect("the plan is empty", run("plan", "-detailed-exitcode").exitCode() == 0);
    }

    private void expectAnswer(int release) throws Violation, IOException, InterruptedException {
        String port = Integer.toString(LiveTopology.PORT);
        String seconds = Long.toString(TimeLimits.scale(FETCH_TIMEOUT).toSeconds());
        for (String host : HOSTS) {
            expect(
                    "the service on the " + host + " answers \"" + answer(release) + "\"",
                    settling.await(() ->
                            exec(host, "sh", "-c", FETCH, "sh", port, seconds).contains(answer(release))));
        }
    }

    /** Waits until Docker lists just a leader and a worker, both ready, and returns the ID of the worker's node. */
    private String awaitWorkerNode() throws Violation, IOException, InterruptedException {
        Optional<String> worker = settling.poll(() -> {
            List<String> nodes =
                    exec(MANAGER, "docker", "node", "ls", "--format", "{{.ID}} {{.Status}} {{.ManagerStatus}}");
            boolean complete = nodes.size() == 2 && nodes.stream().anyMatch(node -> node.endsWith(" Ready Leader"));
            return nodes.stream()
                    .filter(node -> complete && node.endsWith(" Ready"))
                    .map(node -> node.substring(0, node.indexOf(' ')))
                    .findFirst();
        });
        expect("the swarm has two nodes, and both are Ready", worker.isPresent());
        return worker.orElseThrow();
    }

    /** Returns the lines that a command printed on a host, or none if it failed. */
    private List<String> exec(String host, String... command) throws IOException, InterruptedException {
        List<String> args = new ArrayList<>(List.of("exec", "-host=" + host, "--"));
        args.addAll(List.of(command));
        Output output = run(args.toArray(String[]::new));
        String prefix = host + " | ";
        return output.lines().stream()
                .filter(line -> output.exitCode() == 0 && line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()).strip())
                .toList();
    }

    private void succeed(String... args) throws Violation, IOException, InterruptedException {
        int exitCode = run(args).exitCode();
        if (exitCode != 0) {
            throw new Violation("skep " + args[0] + " succeeds, but it exited with " + exitCode);
        }
    }

    private Output run(String... args) throws IOException, InterruptedException {
        site.progress("$ skep " + String.join(" ", args).replace(FETCH, "FETCH"));
        List<String> command = new ArrayList<>(List.of("-chdir=" + site.directory()));
        command.addAll(List.of(args));
        List<String> lines = new CopyOnWriteArrayList<>();
        int exitCode = skep.run(command, environment, line -> {
            lines.add(line);
            site.progress(line);
        });
        return new Output(exitCode, lines);
    }

    private void write(int release) throws IOException {
        Files.writeString(site.directory().resolve("main.hcl"), topology.answering(answer(release)));
    }

    private String answer(int release) {
        return "release " + release + " of " + site.owner().topology();
    }

    private void expect(String expectation, boolean holds) throws Violation {
        if (!holds) {
            throw new Violation(expectation);
        }
        site.progress("ok: " + expectation);
    }
}
