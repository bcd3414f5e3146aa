package io.skep.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.Main;
import io.skep.cli.components.Components;
import io.skep.cli.context.CommandContext;
import io.skep.cli.scenarios.harness.CommandFixture;
import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.Terminal;
import io.skep.cli.terminal.TextWidth;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests what {@code skep init} leaves on a terminal of 80 by 24. */
class InitScreenTest extends CommandFixture {
    private static final String SHOP = """
            name: shop
            x-server: &server { restart: always, healthcheck: { test: [CMD, "true"] } }
            services:
              web: { <<: *server, image: "web:1", ports: ["3000:3000"], volumes: [/uploads] }
              api: { <<: *server, image: "api:1", ports: ["8080:80", "8443:443"] }
              db:
                <<: *server
                image: postgres:17
                environment: { POSTGRES_PASSWORD: "${DB_PASSWORD}" }
                volumes: [./pgdata:/var/lib/postgresql/data]
            """;

    @Test
    void three_services_on_three_servers_fit_and_nothing_is_said_twice() throws IOException {
        write("compose.yaml", SHOP);
        write(".env", "DB_PASSWORD=tiger-lily\n");

        String screen = init("-site=shop.example.org=web", "root@127.0.0.1", "root@127.0.0.2", "root@127.0.0.3");

        // The command takes two lines, and the next prompt one.
        assertThat(screen.lines()).hasSizeLessThanOrEqualTo(21);
        assertFits(screen);
        assertThat(unwrap(screen))
                .contains(
                        "api: Ports 8080, 8443 are closed without -open=8080,8443.",
                        "web, api, db: A container gets no traffic")
                .containsOnlyOnce("healthy, and")
                .containsOnlyOnce("backup")
                .containsOnlyOnce("ssh-keyscan");
    }

    @Test
    void warnings_and_refusals_wrap_too() throws IOException {
        write("compose.yaml", "services: { web: { image: web, ports: { a: b } } }\n");
        assertFits(init("-driver=simulated"));

        write("compose.yaml", "services: { web: { image: web, privileged: true } }\n");
        String screen = init("-driver=hetzner");

        assertThat(screen).contains("The plan will warn:", "export SKEP_VAR_ssh_from=");
        assertFits(screen);
    }

    /** The last line has the path of the program. */
    private static void assertFits(String screen) {
        assertThat(screen.lines().filter(line -> !line.contains(" run: "))).allMatch(line -> line.length() <= 80);
    }

    private String init(String... flags) {
        StringWriter text = new StringWriter();
        Main.run(
                Stream.concat(Stream.of("-chdir=" + directory, "init", "-compose=compose.yaml"), Stream.of(flags))
                        .toList(),
                new CommandContext(
                        InputStream.nullInputStream(),
                        new PrintWriter(text),
                        new PrintWriter(text),
                        Map.of("HOME", directory.toString()),
                        _ -> new Terminal(false, true, AnsiStyle.PLAIN, TextWidth.ofTerminal(80)),
                        clock,
                        Components::real));
        return text.toString();
    }
}
