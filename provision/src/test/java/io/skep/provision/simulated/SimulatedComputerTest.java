package io.skep.provision.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.provision.facts.HostFacts;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class SimulatedComputerTest {

    private final SimulatedComputer computer = new SimulatedComputer("ubuntu-24.04", () -> "inactive");

    @Test
    void reports_the_facts_of_its_image() {
        String output = computer.respond(HostFacts.COMMAND).orElseThrow().stdout();

        assertThat(HostFacts.parse(output).displayName()).isEqualTo("ubuntu 24.04");
        assertThat(HostFacts.parse(output).usesSystemd()).isTrue();
    }

    @Test
    void does_not_recognize_a_command_from_outside_the_module() {
        assertThat(computer.respond(Command.mutating("rm", "-rf", "/"))).isEmpty();
    }

    @Test
    void survives_a_serialization_round_trip() {
        computer.writeFile("/etc/x", "ä\n".getBytes(StandardCharsets.UTF_8));
        computer.storeDetachedResult("step-1", new CommandResult(3, "out", ""));
        SimulatedComputer restored = new SimulatedComputer("ubuntu-24.04", () -> "inactive");

        restored.restore(computer.toJson());

        assertThat(restored.toJson()).isEqualTo(computer.toJson());
        assertThat(restored.readFile("/etc/x")).contains("ä\n".getBytes(StandardCharsets.UTF_8));
        assertThat(restored.detachedResult("step-1"))
                .map(CommandResult::exitCode)
                .contains(3);
        assertThat(restored.isEngineRunning()).isFalse();
    }
}
