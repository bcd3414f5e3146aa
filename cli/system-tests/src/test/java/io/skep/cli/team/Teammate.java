package io.skep.cli.team;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep;
import io.skep.plans.fake.FakePace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/**
 * One user's checkout of a project. Teammates under the same root share the simulated fleet, and share the state
 * directory as their backend.
 */
record Teammate(Path root, String name) {
    static final String SSH_KEY = "keys/simulated_ed25519";
    static final String CA = "tls/authority.json";

    static Teammate join(Path root, String name) throws IOException {
        Teammate teammate = withOwnBackend(root, name);
        Files.createSymbolicLink(teammate.file("state"), Files.createDirectories(root.resolve("backend")));
        return teammate;
    }

    static Teammate withOwnBackend(Path root, String name) throws IOException {
        Teammate teammate = new Teammate(root, name);
        Files.createDirectories(teammate.file(""));
        Files.createSymbolicLink(teammate.file("simulated"), Files.createDirectories(root.resolve("fleet")));
        return teammate;
    }

    /**
     * Returns a key setting for an encryption block. It uses a key program because deriving a key from a passphrase is
     * slow.
     */
    static String key(char seed) {
        String key = Base64.getEncoder()
                .encodeToString(String.valueOf(seed).repeat(32).getBytes(StandardCharsets.US_ASCII));
        return "program = [\"echo\", \"{\\\"key\\\": \\\"" + key + "\\\", \\\"handle\\\": 1}\"]";
    }

    Teammate configure(String encryption) throws IOException {
        return configure(encryption, "", "");
    }

    Teammate configure(String encryption, String backend, String blocks) throws IOException {
        return write("""
                skep {
                  name = "shop"
                  state {
                    %s
                    encryption {
                      %s
                    }
                  }
                }
                variable "hosts" { default = 1 }
                host "h" {
                  count = var.hosts
                  driver "simulated" {}
                  engine {
                    tls { listen = "0.0.0.0" }
                  }
                }
                %s
                """.formatted(backend, encryption, blocks));
    }

    Teammate write(String topology) throws IOException {
        Files.writeString(directory().resolve("main.hcl"), topology);
        return this;
    }

    Path directory() {
        return root.resolve(name);
    }

    /** Returns the path of a file in {@code .skep}. */
    Path file(String path) {
        return directory().resolve(".skep").resolve(path);
    }

    SimulatedSkep.RunResult execute(String... arguments) {
        return new SimulatedSkep(directory(), new FakePace()).run(arguments);
    }

    SimulatedSkep.RunResult run(String... arguments) {
        SimulatedSkep.RunResult result = execute(arguments);
        assertThat(result.exit())
                .as("%s: %s%s", List.of(arguments), result.out(), result.err())
                .isZero();
        return result;
    }

    /** Returns the name and content of every file in the shared backend. */
    String backend() throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.list(root.resolve("backend"))) {
            for (Path file : files.toList()) {
                all.append(file.getFileName()).append('\n').append(Files.readString(file));
            }
        }
        return all.toString();
    }
}
