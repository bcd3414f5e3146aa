package io.skep.cli.scenarios.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.swarm.engineapi.document.SwarmService;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;

/** A swarm of one node with the stack {@code shop}, and the ways to edit, release and inspect it. */
abstract class HoldFixture extends FleetFixture {
    static final String SWARM = """
            host "m" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            swarm {}
            """;

    final void editCompose(String from, String to) throws IOException {
        String text = Files.readString(directory.resolve("compose.yaml"));
        assertThat(text).contains(from);
        write("compose.yaml", text.replace(from, to));
    }

    final String apply() {
        return unwrappedOutput(0, "apply", "-auto-approve");
    }

    /** Applies a saved plan, which has no sensitive value in clear. */
    final String applySaved(String... options) {
        String plan = unwrappedOutput(
                0,
                Stream.concat(Stream.of("plan", "-out=saved"), Stream.of(options))
                        .toArray(String[]::new));
        return plan + unwrappedOutput(0, "apply", "saved");
    }

    final void releaseAndRollBack() {
        apply();
        succeed("rollback", "shop", "-auto-approve");
    }

    final void assertHoldLasts() {
        assertThat(unwrappedOutput(0, "plan", "-detailed-exitcode")).contains("release-held");
        assertThat(status()).contains("is rolled back").doesNotContain("outside of skep");
    }

    final void assertHoldHasEnded() {
        assertThat(unwrappedOutput(0, "plan", "-detailed-exitcode")).doesNotContain("release-held");
        assertThat(status()).doesNotContain("is rolled back");
    }

    final String status() {
        RunResult result = skep.run("status");
        return unwrap(result.out() + result.err());
    }

    final List<String> images(String... services) {
        return Stream.of(services).map(this::service).map(SwarmService::image).toList();
    }

    final List<String> env(String service) {
        return service(service).template().env();
    }

    final List<SwarmService> services() {
        return swarm().objects("services").stream().map(SwarmService::new).toList();
    }

    final SwarmService service(String name) {
        return services().stream()
                .filter(service -> List.of(name, "shop_" + name).contains(service.name()))
                .findFirst()
                .orElseThrow();
    }
}
