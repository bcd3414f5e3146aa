package io.skep.cli.command.inspect;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.report.LinePrinter;
import io.skep.cli.report.Signals;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionFlags;
import io.skep.cli.session.TopologyCommand;
import io.skep.cli.session.UsesFlags;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.ui.FleetApi;
import io.skep.cli.ui.UiServer;
import io.skep.cli.ui.watch.FleetWatcher;
import io.skep.plans.failure.UserError;
import io.skep.plans.schema.DurationSyntax;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Serves a live page of the cluster until it is interrupted. Takes no lock and changes nothing. */
@Command(
        name = "ui",
        description = {
            "Serve a live, read-only page of the cluster.",
            "Prints a URL on 127.0.0.1 that contains a random token, and runs until Ctrl-C. Reads the cluster only while the page is open. Takes no lock and changes nothing."
        },
        footer = {"  skep ui", "  skep ui -port=8800 -interval=2s"})
@UsesFlags(SessionFlags.PARALLELISM)
public final class UiCommand extends TopologyCommand {

    private static final int MAX_PORT = 65535;
    private static final Duration MIN_INTERVAL = Duration.ofMillis(100);

    @Option(names = "--port", paramLabel = "PORT", description = "Listen on this port. Default: a free one.")
    private int port;

    @Option(
            names = "--interval",
            paramLabel = "DURATION",
            description = "How often to read the state and query one manager. Default: 5s.")
    private String interval = "5s";

    @Option(
            names = "--drift-interval",
            paramLabel = "DURATION",
            description = "How often to refresh every host and resource. Default: 2m.")
    private String driftInterval = "2m";

    @Option(
            names = "--doctor-interval",
            paramLabel = "DURATION",
            description = "How often to run doctor's checks; 0 turns them off. Default: 10m.")
    private String doctorInterval = "10m";

    @Override
    public Integer call() throws Exception {
        if (port < 0 || port > MAX_PORT) {
            throw new UserError("Invalid value -port=" + port + ": expected a number from 0 to " + MAX_PORT + ".");
        }
        FleetWatcher.Intervals intervals = new FleetWatcher.Intervals(
                parse("-interval", interval),
                parse("-drift-interval", driftInterval),
                doctorInterval.matches("0[smh]?") ? Duration.ZERO : parse("-doctor-interval", doctorInterval));
        return options.run(session -> session.withTopologyOrState((_, loaded) -> serve(session, loaded, intervals)));
    }

    private ExitCode serve(CommandSession session, LoadedTopology initial, FleetWatcher.Intervals intervals)
            throws InterruptedException {
        // The port checks start listeners on the hosts, which is too much for a page that is left open.
        FleetWatcher.Diagnosis doctor = (topology, loaded) ->
                DoctorRun.run(session, topology, loaded, false, true).findings();
        CountDownLatch stopped = new CountDownLatch(1);
        try (FleetWatcher watcher = new FleetWatcher(session, initial, intervals, doctor);
                UiServer server = UiServer.start(port, new FleetApi(watcher, session.skep()));
                Signals _ = Signals.install(stopped::countDown)) {
            printer()
                    .print(
                            out(),
                            "Open this URL in a browser. Keep it private, because it contains the access token.\n\n    "
                                    + server.url() + "\n\nPress Ctrl-C to stop.",
                            LinePrinter.event("listening").with("url", server.url()));
            stopped.await();
        }
        return ExitCode.SUCCESS;
    }

    private static Duration parse(String flag, String text) {
        return DurationSyntax.nanoseconds(text)
                .map(Duration::ofNanos)
                .filter(duration -> duration.compareTo(MIN_INTERVAL) >= 0)
                .orElseThrow(() -> new UserError("Invalid value " + flag + "=" + text
                        + ": expected a duration of at least 100ms, such as 5s or 2m."));
    }
}
