package io.skep.cli.live;

import io.skep.cli.live.LiveReport.Step;
import io.skep.drivers.DefaultSize;
import io.skep.drivers.Driver;
import io.skep.drivers.Site;
import io.skep.drivers.registry.Drivers;
import io.skep.drivers.support.DriverSchemas;
import io.skep.plans.apply.Ownership;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.retry.TimeLimits;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.ssh.SshConnections;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The program behind {@code ./dev live DRIVER}. It takes the settings of a topology's first host with that driver, asks
 * for approval, runs {@link LiveContract} and {@link LiveSwarm}, and cleans up, also after Ctrl-C. Tests start it with
 * {@link LiveProcess}.
 */
final class LiveRun {

    /** Names the service's image, which needs {@code sh}, {@code mkdir} and BusyBox's {@code httpd}. */
    static final String IMAGE_VARIABLE = "SKEP_LIVE_IMAGE";

    private static final String DEFAULT_IMAGE = "busybox:1.37";
    private static final Duration BOOT_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration SETTLING_TIME = Duration.ofMinutes(2);

    /**
     * The ways in which a run reaches the account and its hosts.
     *
     * @param settling how long to wait for a node or an answer after an apply
     */
    record Tools(Driver driver, LiveContract.Login login, SkepProgram skep, RetryPolicy settling) {}

    /** What the user is asked to approve. */
    private record Prepared(Announcement announcement, Site site, LiveSwarm swarm) {}

    private final Tools tools;
    private final Driver driver;
    private final Path workDirectory;
    private final Map<String, String> environment;
    private final LiveSecrets secrets = new LiveSecrets();
    private final LiveReport report;

    /** The work directory gets the report, and the run's own topology with its state and keys. */
    LiveRun(Tools tools, Path workDirectory, Map<String, String> environment, PrintWriter out) {
        this.tools = tools;
        this.driver = tools.driver();
        this.workDirectory = workDirectory.toAbsolutePath();
        this.environment = environment;
        this.report = new LiveReport(this.workDirectory, secrets, out);
    }

    /** Takes the driver's name, the topology's directory and an empty directory. */
    public static void main(String[] args) throws IOException {
        PrintWriter out = new PrintWriter(System.out, true, Charset.defaultCharset());
        Thread main = Thread.currentThread();
        CompletableFuture<Integer> exitCode = new CompletableFuture<>();
        Thread hook = new Thread(() -> awaitCleanUp(main, exitCode, out));
        boolean passed = false;
        try (SshConnections ssh = SshConnections.fromEnvironment()) {
            TimeLimits.factorIn(System.getenv());
            Tools tools = new Tools(
                    Drivers.named(args[0]),
                    (name, endpoint, progress) -> logIn(ssh, name, endpoint, progress),
                    new InstalledSkep(Path.of(System.getProperty("skep.installation"), "bin", "skep")),
                    RetryPolicy.ofTimeout(TimeLimits.scale(SETTLING_TIME), Duration.ofSeconds(3)));
            BufferedReader in = new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()));
            passed = new LiveRun(tools, Path.of(args[2]), System.getenv(), out)
                    .run(Path.of(args[1]), in, () -> Runtime.getRuntime().addShutdownHook(hook));
        } catch (UserError e) {
            out.println("Error: " + e.getMessage());
        } finally {
            exitCode.complete(passed ? 0 : 1);
        }
        System.exit(exitCode.join());
    }

    /** Keeps the process alive after a signal until the hosts are destroyed. */
    private static void awaitCleanUp(Thread main, CompletableFuture<Integer> exitCode, PrintWriter out) {
        if (!exitCode.isDone()) {
            out.println("Stopping. Wait for the hosts to be destroyed. Another Ctrl-C has no effect.");
            main.interrupt();
            // The JVM would exit with the signal's code, whatever the run found.
            Runtime.getRuntime().halt(exitCode.join());
        }
    }

    private static void logIn(SshConnections ssh, String name, Endpoint endpoint, Consumer<String> progress)
            throws RemoteException, InterruptedException {
        CommandResult id = ssh.connect(name, endpoint, BOOT_TIMEOUT, progress).query(Command.readOnly("id", "-u"));
        if (!id.stdout().strip().equals("0")) {
            throw new RemoteException("cannot run a command as root on " + name + ": " + id.stderr(), false);
        }
        progress.accept("ok: the host has the expected SSH host key, and accepts skep's key");
    }

    /**
     * Returns whether every step passed and nothing was left in the account.
     *
     * @param onApproval called before anything is created
     */
    boolean run(Path topologyDirectory, BufferedReader in, Runnable onApproval) throws IOException {
        AtomicReference<Prepared> result = new AtomicReference<>();
        if (!report.run(new Step("Check the settings and the account", () -> result.set(prepare(topologyDirectory))))) {
            report.finish("The run did not start. Nothing was created.");
            return false;
        }
        Prepared prepared = Objects.requireNonNull(result.get());
        report.print("");
        prepared.announcement().lines().forEach(report::print);
        report.print("Type \"yes\" to confirm.");
        if (!"yes".equals(Objects.requireNonNullElse(in.readLine(), "").strip())) {
            report.finish("Canceled. Nothing was created.");
            return false;
        }
        onApproval.run();
        boolean passed = false;
        boolean clean;
        try {
            passed = runSteps(prepared);
        } finally {
            clean = cleanUp(prepared.site(), passed);
        }
        return passed && clean;
    }

    private Prepared prepare(Path topologyDirectory)
            throws Violation, IOException, RemoteException, InterruptedException {
        secrets.addCredentials(environment);
        report.addSection("Versions", versions());
        String lineage = UUID.randomUUID().toString();
        Ownership owner = new Ownership("skep-live-" + lineage.substring(0, 6), lineage);
        LiveSettings settings = LiveSettings.read(driver.name(), topologyDirectory, environment, secrets);
        report.addSection("Settings of the driver " + driver.name(), assignments(settings.driver()));
        report.addSection("Settings of the engine", assignments(settings.engine()));
        // Chooses the size as a plan would, but once, so that every host has the announced one.
        if (driver instanceof DefaultSize sizes && !DriverSchemas.isSet(settings.driver(), sizes.sizeSetting())) {
            String size = sizes.chooseSize(site(owner, settings), Optional.empty());
            settings = settings.withDriverSetting(sizes.sizeSetting(), Values.text(size));
        }
        Site site = site(owner, settings);
        String image = environment.getOrDefault(IMAGE_VARIABLE, DEFAULT_IMAGE);
        LiveSwarm swarm = new LiveSwarm(
                tools.skep(),
                new LiveTopology(owner.topology(), driver, settings, image),
                new TaggedHosts(driver, site, LiveTopology.HOSTS),
                environment,
                tools.settling());
        swarm.validate();
        Announcement announcement =
                new Announcement(owner.topology(), driver, settings, driver.checkAccount(site), image);
        report.addSection("Announcement", String.join("\n", announcement.lines()));
        return new Prepared(announcement, site, swarm);
    }

    private Site site(Ownership owner, LiveSettings settings) throws IOException {
        Path directory = Files.createDirectories(workDirectory.resolve("topology"));
        Entries revealed = (Entries) OpaqueValues.reveal(settings.driver());
        return new Site(owner, directory, directory.resolve(".skep"), revealed, report::print);
    }

    private String versions() throws Violation, IOException, InterruptedException {
        List<String> lines = new ArrayList<>();
        if (tools.skep().run(List.of("version"), environment, lines::add) != 0) {
            throw new Violation("skep starts, but it printed: " + String.join("\n", lines));
        }
        lines.add(System.getProperty("os.name") + " " + System.getProperty("os.version"));
        lines.add(TimeLimits.VARIABLE + "=" + TimeLimits.factorIn(environment));
        return String.join("\n", lines);
    }

    private static String assignments(Entries settings) {
        return settings.entries().entrySet().stream()
                .map(Announcement::assignment)
                .collect(Collectors.joining("\n"));
    }

    private boolean runSteps(Prepared prepared) throws IOException {
        List<Step> steps = new ArrayList<>();
        steps.add(new Step("The driver contract", new LiveContract(driver, prepared.site(), tools.login())::run));
        steps.addAll(prepared.swarm().steps(text -> report.addSection("Versions on the manager", text)));
        for (Step step : steps) {
            if (!report.run(step)) {
                return false;
            }
        }
        return true;
    }

    /** Destroys whatever has the run's tags, finishes the report, and returns whether nothing is left. */
    private boolean cleanUp(Site site, boolean passed) throws IOException {
        List<String> names = Stream.concat(LiveContract.HOSTS.stream(), LiveTopology.HOSTS.stream())
                .toList();
        report.print("\n== Clean up");
        // Not a step of the report, whose file may be what cannot be written.
        List<String> leftovers = Unhurried.uninterruptibly(new TaggedHosts(driver, site, names)::cleanUp);
        leftovers.forEach(leftover -> report.print("LEFT: " + leftover));
        report.addSection("Left in the account", leftovers.isEmpty() ? "nothing" : String.join("\n", leftovers));
        report.finish((passed ? "Every step passed. " : "The run did not pass. ")
                + (leftovers.isEmpty()
                        ? "Nothing is left in the account."
                        : "Remove everything that is named or tagged "
                                + site.owner().topology() + " in the cloud's console: it may still be billed."));
        return leftovers.isEmpty();
    }
}
