package io.skep.cli.command.inspect;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.health.ClusterHealth;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.view.LegacySwarmView;
import io.skep.cli.view.StatusJson;
import io.skep.cli.view.StatusView;
import io.skep.plans.core.refresh.RefreshOperation;
import io.skep.plans.core.refresh.RefreshResult;
import io.skep.plans.core.state.State;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Values;
import io.skep.provision.doctor.Finding;
import io.skep.swarm.legacy.LegacyStatus;
import io.skep.swarm.legacy.LegacyStatusReader;
import io.skep.swarm.status.SwarmStatus;
import io.skep.swarm.status.SwarmStatusReader;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** How it stands: hosts, nodes, quorum, services, addresses, certificates, drift. Takes no lock and changes nothing. */
@Command(
        name = "status",
        description = {
            "Show the health of hosts, nodes and services.",
            "Also shows the quorum margin, address use, certificate expiry and drift. Takes no lock and changes nothing."
        },
        footer = "  skep status")
public final class StatusCommand implements Callable<Integer> {
    @Mixin
    private final SessionOptions options = new SessionOptions();

    @Override
    public Integer call() throws Exception {
        return options.doing(work -> work.withTopology((_, project) -> tell(work, project)));
    }

    private ExitCode tell(CommandSession work, LoadedTopology project) throws InterruptedException {
        Optional<State> state = work.store().load();
        if (state.isEmpty() || state.get().resources().isEmpty()) {
            say(
                    options.shown().json()
                            ? JsonWriter.text(StatusJson.nothing())
                            : "Nothing is recorded here yet. To make what the topology asks for, type: "
                                    + work.skep().typed() + " apply");
            return ExitCode.SUCCESS;
        }
        RefreshResult survey =
                new RefreshOperation(work.setting(project.resolving(), work.report().screen())).tell(state.get());
        Optional<SwarmStatus> swarm = Optional.empty();
        Optional<String> silent = Optional.empty();
        try {
            swarm = SwarmStatusReader.of(survey.window());
        } catch (RemoteException nobody) {
            silent = Optional.of(String.valueOf(nobody.getMessage()));
        }
        List<LegacyStatus> legacy = LegacyStatusReader.of(survey.window(), engines(survey));
        List<Finding> networking = new ClusterHealth(state.get(), survey.window()).networking();
        Instant now = work.skep().around().pace().now();
        StatusView status = new StatusView(state.get(), survey, now, networking);
        String text = status.text(swarm, silent, new LegacySwarmView(legacy));
        say(
                options.shown().json()
                        ? JsonWriter.text(StatusJson.of(state.get(), survey, swarm, silent, legacy, status.problems()))
                        : text);
        return silent.isPresent() ? ExitCode.FAILED : ExitCode.SUCCESS;
    }

    /** Hosts whose engines answer: one that is stopped would be started by being asked. */
    private static List<Address> engines(RefreshResult survey) {
        return survey.window().outputs("host").keySet().stream()
                .filter(host -> survey.window().seen(host.as("engine")) instanceof Observed.Present engine
                        && Values.boolOf(engine.values(), "running").orElse(true))
                .toList();
    }

    private void say(String text) {
        options.skep().around().out().println(text);
    }
}
