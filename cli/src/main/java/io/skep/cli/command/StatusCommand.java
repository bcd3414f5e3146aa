package io.skep.cli.command;

import io.skep.cli.ExitCode;
import io.skep.cli.health.ClusterHealth;
import io.skep.cli.show.Json;
import io.skep.cli.show.LegacyText;
import io.skep.cli.show.StatusJson;
import io.skep.cli.show.StatusText;
import io.skep.plans.plan.Survey;
import io.skep.plans.plan.SurveyStory;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Seen;
import io.skep.plans.state.State;
import io.skep.plans.text.value.Values;
import io.skep.provision.doctor.Finding;
import io.skep.swarm.legacy.LegacySight;
import io.skep.swarm.legacy.LegacySurvey;
import io.skep.swarm.status.SwarmSight;
import io.skep.swarm.status.SwarmSurvey;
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
    private final WorkOptions options = new WorkOptions();

    @Override
    public Integer call() throws Exception {
        return options.doing(work -> work.withTopology((_, project) -> tell(work, project)));
    }

    private ExitCode tell(Work work, Project project) throws InterruptedException {
        Optional<State> state = work.store().load();
        if (state.isEmpty() || state.get().resources().isEmpty()) {
            say(
                    options.shown().json()
                            ? Json.text(StatusJson.nothing())
                            : "Nothing is recorded here yet. To make what the topology asks for, type: "
                                    + work.skep().typed() + " apply");
            return ExitCode.SUCCESS;
        }
        Survey survey =
                new SurveyStory(work.setting(project.resolving(), work.report().screen())).tell(state.get());
        Optional<SwarmSight> swarm = Optional.empty();
        Optional<String> silent = Optional.empty();
        try {
            swarm = SwarmSurvey.of(survey.window());
        } catch (RemoteException nobody) {
            silent = Optional.of(String.valueOf(nobody.getMessage()));
        }
        List<LegacySight> legacy = LegacySurvey.of(survey.window(), engines(survey));
        List<Finding> networking = new ClusterHealth(state.get(), survey.window()).networking();
        Instant now = work.skep().around().pace().now();
        StatusText status = new StatusText(state.get(), survey, now, networking);
        String text = status.text(swarm, silent, new LegacyText(legacy));
        say(
                options.shown().json()
                        ? Json.text(StatusJson.of(state.get(), survey, swarm, silent, legacy, status.problems()))
                        : text);
        return silent.isPresent() ? ExitCode.FAILED : ExitCode.SUCCESS;
    }

    /** Hosts whose engines answer: one that is stopped would be started by being asked. */
    private static List<Address> engines(Survey survey) {
        return survey.window().outputs("host").keySet().stream()
                .filter(host -> survey.window().seen(host.as("engine")) instanceof Seen.Present engine
                        && Values.boolOf(engine.values(), "running").orElse(true))
                .toList();
    }

    private void say(String text) {
        options.skep().around().out().println(text);
    }
}
