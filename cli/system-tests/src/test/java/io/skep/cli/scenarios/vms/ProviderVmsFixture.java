package io.skep.cli.scenarios.vms;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.cli.scenarios.harness.CommandRunner;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.cli.simulated.SimulatedWorld;
import io.skep.plans.failure.UserError;
import io.skep.plans.fake.FakePace;
import io.skep.plans.simulated.Fate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A swarm of three managers and two workers on the VMs of a {@link VmProvider}, and a record of the changes to those. */
public abstract class ProviderVmsFixture {

    public static final String TOPOLOGY = """
            skep { name = "shop" }
            terraform {
              required_providers {
                fake = { source = "example/fake" }
              }
            }
            resource "fake_image" "base" {
              name = "one"
              note = "first"
              lifecycle { create_before_destroy = true }
            }
            resource "fake_vm" "all" {
              for_each = toset(["alpha", "bravo", "charlie", "delta", "echo"])
              name     = each.key
              image    = fake_image.base.id
              memory   = 1
              note     = "a"
            }
            host "all" {
              for_each = fake_vm.all
              driver "provider" {
                resource        = each.value
                address         = each.value.ip
                host_key        = each.value.host_key
                live_attributes = ["note", "ip"]
              }
              engine {}
              swarm { role = each.key == "delta" || each.key == "echo" ? "worker" : "manager" }
            }
            service "web" {
              image    = "web:1"
              replicas = 4
            }
            """;

    @TempDir
    public Path directory;

    public final FakePace clock = new FakePace();
    public final List<String> changes = new ArrayList<>();
    public SimulatedWorld world;
    public VmLogins logins;
    String failing = "";
    private final Map<Path, byte[]> filesAtFailure = new HashMap<>();

    @BeforeEach
    void createSwarm() throws IOException {
        world = SimulatedWorld.inMemory(directory.resolve(".skep"), clock, fate());
        logins = new VmLogins(world);
        Files.writeString(directory.resolve("main.hcl"), TOPOLOGY);
        editFirstTopology();
        apply();
        changes.clear();
    }

    /** Lets a subclass edit the topology before the swarm is created. */
    public void editFirstTopology() throws IOException {}

    /** Lets a subclass watch and fail the requests to the machines. */
    Fate fate() {
        return Fate.NONE;
    }

    @AfterEach
    void close() {
        world.close();
    }

    /** Applies the topology, and checks that nothing is left to do. */
    public String apply() {
        String output = succeed("apply", "-auto-approve", "-parallelism=1");
        assertThat(succeed("plan")).contains("No changes.");
        return output;
    }

    public String succeed(String... args) {
        RunResult result = run(args);
        assertThat(result.exit()).as(result.out() + result.err()).isZero();
        return (result.out() + result.err()).replaceAll("\\s+", " ");
    }

    public String refusal(String... flags) {
        RunResult result = run(Stream.concat(Stream.of("apply", "-auto-approve"), Stream.of(flags))
                .toArray(String[]::new));
        assertThat(result.exit()).as(result.out()).isNotZero();
        assertThat(changes).isEmpty();
        return result.err().replaceAll("\\s+", " ");
    }

    public RunResult run(String... args) {
        Components real = Components.real();
        Components components = new Components(real.resourceTypes(), real.blocks(), real.rules(), (_, _) -> logins);
        return run(components.with(new VmProvider(world, this::record)), args);
    }

    public RunResult run(Components components, String... args) {
        return new CommandRunner(directory, Map.of(), clock, () -> components).run(args);
    }

    public synchronized void record(String change) {
        if (change.equals(failing)) {
            copyDataFiles();
            throw new UserError("The hypervisor is busy.");
        }
        changes.add(change + " without " + away());
    }

    /** Applies the topology until the provider fails to make a change. */
    public void applyUntilFailureOf(String change) {
        failing = change;
        RunResult result = run("apply", "-auto-approve", "-parallelism=1");
        assertThat(result.out() + result.err()).as(change).contains("The hypervisor is busy");
        failing = "";
    }

    /** Applies the topology, and leaves the files as they would be after a kill just before the provider makes a change. */
    public void applyUntilKilledAt(String change) throws IOException {
        applyUntilFailureOf(change);
        restoreDataFiles();
    }

    /** Puts back the files that {@link #copyDataFiles} found. */
    void restoreDataFiles() throws IOException {
        for (Path file : dataFiles()) {
            Files.delete(file);
        }
        for (Map.Entry<Path, byte[]> file : filesAtFailure.entrySet()) {
            Files.write(file.getKey(), file.getValue());
        }
    }

    void copyDataFiles() {
        filesAtFailure.clear();
        try {
            for (Path file : dataFiles()) {
                filesAtFailure.put(file, Files.readAllBytes(file));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Locks are left out, because the test's process stays alive. */
    public List<Path> dataFiles() throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve(".skep"))) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> !file.getFileName().toString().matches("\\.?(lock|beat|free|gate)-.*"))
                    .toList();
        }
    }

    /** Removes the resources whose addresses match from the state. */
    public void forget(String pattern) {
        for (String address : List.of(succeed("state", "list").strip().split(" "))) {
            if (address.matches(pattern)) {
                succeed("state", "rm", address);
            }
        }
    }

    /** Checks that there were so many changes, each while only the node that it is named after was away. */
    public void assertEachInItsTurn(int count) {
        assertThat(changes).hasSize(count).allMatch(change -> change.matches("\\w+ (\\w+)\\S* without \\[\\1]"));
    }

    /** Returns the machines of the first topology that are not active nodes. */
    public Set<String> away() {
        Set<String> away = new TreeSet<>(Set.of("alpha", "bravo", "charlie", "delta", "echo"));
        away.removeAll(active());
        return away;
    }

    /** Returns the machines that are active nodes. */
    Set<String> active() {
        Set<String> active = new TreeSet<>();
        world.swarms().stream()
                .flatMap(swarm -> swarm.objects("nodes").stream())
                .filter(node ->
                        node.path("Spec").path("Availability").asString("").equals("active"))
                .forEach(node ->
                        active.add(node.path("Description").path("Hostname").asString("")));
        return active;
    }

    public void edit(String before, String after) throws IOException {
        String text = Files.readString(directory.resolve("main.hcl"));
        assertThat(text).contains(before);
        Files.writeString(directory.resolve("main.hcl"), text.replace(before, after));
    }
}
