package io.skep.cli.compatibility;

import io.skep.cli.takeover.PendingFiles;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Writes two fixtures for {@link RecordRelease}: {@code takeover}, a Terraform state that skep has taken over, and
 * {@code takeover-unfinished}, in which a takeover was killed after it had changed {@code main.tf} and added {@code extra.tf}.
 */
final class TakeoverFixtures {
    static final String CONFIGURATION = """
            resource "terraform_data" "hook" { triggers_replace = tolist(["one"]) }
            output "names" { value = toset(["one"]) }
            """;

    private static final String STATE = """
            {"version": 4, "terraform_version": "1.9.8", "serial": 7, "lineage": "fixture",
             "outputs": {"names": {"value": ["one"], "type": ["set", "string"]}},
             "resources": [{"mode": "managed", "type": "terraform_data", "name": "hook",
               "provider": "provider[\\"terraform.io/builtin/terraform\\"]",
               "instances": [{"schema_version": 0, "attributes": {"id": "taken", "input": null, "output": null,
                 "triggers_replace": {"value": ["one"], "type": ["list", "string"]}}}]}]}
            """;

    private TakeoverFixtures() {}

    static void write(Path fixtures) throws IOException {
        project(fixtures.resolve("takeover")).run("adopt", "-terraform=.");

        Project unfinished = project(fixtures.resolve("takeover-unfinished"));
        try (PendingFiles files = new PendingFiles(unfinished.directory(), unfinished.file(".skep"))) {
            files.write("main.tf", "");
            files.write("extra.tf", "resource \"terraform_data\" \"extra\" {}\n");
        }
    }

    private static Project project(Path directory) throws IOException {
        Project project = new Project(directory);
        project.write("main.tf", CONFIGURATION);
        project.write("terraform.tfstate", STATE);
        return project;
    }
}
