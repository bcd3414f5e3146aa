package io.skep.cli.scenarios.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.Main;
import io.skep.cli.components.Components;
import io.skep.cli.context.CommandContext;
import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.Terminal;
import io.skep.cli.terminal.TextWidth;
import io.skep.swarm.engineapi.document.SwarmTask;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The simulated swarm dates its log lines one second apart, from 2026-01-01T00:00:00Z. */
class MergedLogsTest extends FleetFixture {
    private static final String TOPOLOGY = """
            skep { name = "shop" }
            host "m" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            host "w" {
              driver "simulated" {}
              engine {}
              swarm { role = "worker" }
            }
            swarm {}
            service "other" { image = "other:1" }
            stack "shop" { compose = "compose.yaml" }
            """;

    @BeforeEach
    void printLines() throws IOException {
        write("compose.yaml", """
                services:
                  web: { image: "web:1", deploy: { placement: { constraints: [node.role==worker] } } }
                  api: { image: "api:1", deploy: { placement: { constraints: [node.role==manager] } } }
                """);
        writeTopology(TOPOLOGY);
        succeed("apply", "-auto-approve");
        print("web", "one");
        print("api", "two");
        print("other", "three");
        print("web", "four");
        print("api", "five");
    }

    @Test
    void services_and_stacks_are_merged_by_time() {
        assertThat(texts("shop")).containsExactly("one", "two", "four", "five");
        assertThat(texts("other", "web", "shop_web")).containsExactly("one", "three", "four");
        assertThat(succeed("ps", "stack.shop")).contains("shop_web", "shop_api").doesNotContain("other");
    }

    @Test
    void a_host_selects_its_own_tasks() {
        assertThat(texts("shop", "-host=m")).containsExactly("two", "five");
        assertThat(output(1, "logs", "shop", "-host=x")).contains("Host x is not in the state");
    }

    @Test
    void the_tail_ends_where_until_does() {
        assertThat(texts("shop", "-until=2026-01-01T00:00:03.5Z")).containsExactly("one", "two", "four");
        assertThat(texts("shop", "-until=2026-01-01T00:00:03.5Z", "-tail=1")).containsExactly("two", "four");
    }

    @Test
    void flags_that_contradict_each_other_are_refused() {
        assertThat(output(1, "logs", "shop", "-until=1h", "-follow")).contains("Pass only one");
        assertThat(output(1, "logs", "shop", "-until=2h", "-since=1h")).contains("is earlier than");
        assertThat(output(1, "logs", "shop", "-tail=-1")).contains("Invalid value -tail=-1");
    }

    @Test
    void only_a_terminal_gets_a_limit_by_default() {
        for (int line = 0; line < 100; line++) {
            print("other", "line " + line);
        }

        assertThat(texts("other")).hasSize(101);
        assertThat(onTerminal()).doesNotContain("three").contains("line 0\n", "-tail=all");
        assertThat(onTerminal("-tail=all")).contains("three").doesNotContain("Note");
        assertThat(onTerminal("-since=2026-01-01T00:00:00Z")).contains("three");
    }

    private List<String> texts(String... arguments) {
        return expect(0, Stream.concat(Stream.of("logs"), Stream.of(arguments)).toArray(String[]::new))
                .out()
                .lines()
                .map(line -> line.split(" \\| ", 2)[1])
                .toList();
    }

    private String onTerminal(String... flags) {
        StringWriter text = new StringWriter();
        int exit = Main.run(
                Stream.concat(Stream.of("-chdir=" + directory, "logs", "other"), Stream.of(flags))
                        .toList(),
                new CommandContext(
                        InputStream.nullInputStream(),
                        new PrintWriter(text),
                        new PrintWriter(text),
                        Map.of(),
                        _ -> new Terminal(true, true, AnsiStyle.PLAIN, TextWidth.PIPE),
                        clock,
                        () -> Components.real().simulateAllHosts(world)));
        assertThat(exit).as(text.toString()).isZero();
        return text.toString();
    }

    private void print(String image, String text) {
        SwarmTask task = swarm().objects("tasks").stream()
                .map(SwarmTask::new)
                .filter(each -> each.template().image().startsWith(image))
                .findFirst()
                .orElseThrow();
        swarm().prints(task.id(), 1, text + "\n");
    }
}
