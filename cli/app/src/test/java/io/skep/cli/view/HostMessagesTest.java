package io.skep.cli.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.terminal.TextWidth;
import io.skep.cli.warning.HostMessages;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.warning.TopologyWarnings;
import io.skep.provision.problem.Problem;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which messages are printed once for several hosts. */
class HostMessagesTest {
    private static final HostMessages HOSTS = HostMessages.forResources(IntStream.range(0, 20)
            .mapToObj(index -> Address.of("host", "w").instance(index))
            .toList());

    private static List<String> printed(String... messages) {
        return HOSTS.group(List.of(messages), message -> message).stream()
                .map(group -> group.first() + group.otherHostsAfter(" "))
                .toList();
    }

    @Test
    void groups_messages_that_differ_only_in_the_name_or_address_of_the_host() {
        assertThat(printed("engine.w[1]: w-1 is down.", "No quorum.", "engine.w[10]: w-10 is down."))
                .containsExactly("engine.w[1]: w-1 is down. The same applies to w-10.", "No quorum.");
        assertThat(printed("node.p[\"p1\"] is down.", "module.shop.node.db is down."))
                .containsExactly("node.p[\"p1\"] is down. The same applies to shop-db.");
    }

    @Test
    void keeps_messages_apart_that_differ_in_anything_else() {
        String[] messages = {
            "w-1 has 10 MB free.", "w-2 has 20 MB free.",
            "w-1 cannot reach w-3.", "w-2 cannot reach w-4.",
            "engine.w[1] changed.", "node.w[2] changed.",
            "service.a changed.", "service.b changed.",
            "host.a[\"one\"] is down.", "host.b[\"one\"] is down."
        };

        assertThat(printed(messages)).containsExactly(messages);
    }

    @Test
    void abbreviates_a_long_list_of_hosts() {
        String[] messages = IntStream.range(0, 20)
                .mapToObj(index -> "w-" + index + " is slow.")
                .toArray(String[]::new);

        assertThat(printed(messages)).singleElement().asString().endsWith("w-9, w-10 and 9 more.");
    }

    @Test
    void groups_many_errors_and_many_warnings_about_volumes() {
        assertThat(HOSTS.groupDiagnostics(IntStream.range(0, 3)
                        .mapToObj(index -> Diagnostic.error("w-" + index + ": no disk", "Add one."))
                        .toList()))
                .singleElement()
                .satisfies(group -> assertThat(group.otherHosts()).containsExactly("w-1", "w-2"));
        List<Diagnostic> warnings = IntStream.range(0, 4)
                .mapToObj(index -> Address.of("backup", "db").instance(index))
                .map(backup -> TopologyWarnings.BLOCKS_LEFT_OUT.about(
                        backup,
                        backup.as("volume") + (backup.toString().contains("1") ? " is lost." : " stays on w-1.")))
                .toList();

        assertThat(HOSTS.groupDiagnostics(warnings))
                .map(group -> group.first().detail() + group.otherHostsAfter(" "))
                .containsExactly(
                        "volume.db[0] stays on w-1. The same applies to backup.db[2], backup.db[3].",
                        "volume.db[1] is lost.");
    }

    @Test
    void the_problems_of_many_services_are_told_once_if_they_are_equal() {
        List<Problem> problems = Stream.of("web", "api", "jobs", "db")
                .map(name -> Problem.warning(
                        "service",
                        Problem.Subject.of(Problem.SubjectKind.SERVICE, name),
                        "service " + name + " is down",
                        name.equals("db") ? "exit 2" : "exit 1",
                        List.of(NextStep.skep("logs", name))))
                .toList();

        assertThat(new ProblemsView(problems, Optional.empty(), "skep", TextWidth.PIPE, List.of()).text(""))
                .containsOnlyOnce("exit 1")
                .contains("The same applies to api, jobs.", "service db is down: exit 2");
    }

    @Test
    void groups_two_warnings_but_not_two_errors() {
        List<Diagnostic> errors =
                List.of(Diagnostic.error("Slow", "w-1 is slow."), Diagnostic.error("Slow", "w-2 is slow."));

        assertThat(HOSTS.groupDiagnostics(errors)).hasSize(2);
        assertThat(HOSTS.groupDiagnostics(errors.stream()
                        .map(TopologyWarnings.BLOCKS_LEFT_OUT::insteadOf)
                        .toList()))
                .singleElement()
                .satisfies(group -> assertThat(group.otherHosts()).containsExactly("w-2"));
    }
}
