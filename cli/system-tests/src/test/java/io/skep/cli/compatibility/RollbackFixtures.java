package io.skep.cli.compatibility;

import java.io.IOException;
import java.nio.file.Path;

/** Writes the fixtures {@code released-twice} and {@code rolled-back} for {@link RecordRelease}. */
final class RollbackFixtures {
    static final String FIRST_IMAGE = "shop/web:1.4";
    static final String SECOND_IMAGE = "shop/web:1.5";

    private static final String TOPOLOGY = """
            host "manager" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }

            stack "shop" {
              compose      = "compose.yaml"
              public_files = ["banner.txt"]
            }
            """;

    private RollbackFixtures() {}

    static void write(Path fixtures) throws IOException {
        releaseTwice(fixtures.resolve("released-twice"));
        releaseTwice(fixtures.resolve("rolled-back")).run("rollback", "-auto-approve", "shop");
    }

    private static Project releaseTwice(Path directory) throws IOException {
        Project project = new Project(directory);
        project.write("main.hcl", TOPOLOGY);
        release(project, FIRST_IMAGE);
        release(project, SECOND_IMAGE);
        return project;
    }

    /** Each release also has its own files, so that the swarm keeps configs and a secret with it. */
    private static void release(Project project, String image) throws IOException {
        project.write("compose.yaml", """
                services:
                  web:
                    image: %s
                    configs: [banner, settings]
                    secrets: [token]
                configs:
                  banner: { file: banner.txt }
                  settings: { file: settings.ini }
                secrets:
                  token: { file: token.txt }
                """.formatted(image));
        project.write("banner.txt", "Served by " + image + "\n");
        project.write("settings.ini", "password = of " + image + "\n");
        project.write("token.txt", "token of " + image);
        project.run("apply", "-auto-approve");
    }
}
