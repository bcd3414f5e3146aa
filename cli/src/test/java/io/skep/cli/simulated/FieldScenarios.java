package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep.Left;
import io.skep.plans.apply.Pace;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Nested;
import io.skep.plans.schema.Schema;
import io.skep.swarm.SwarmTypes;
import io.skep.swarm.node.NodeType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Sets, changes and removes every configurable field of every swarm resource, and verifies after each apply that the
 * next plan is empty.
 *
 * <p>The fields come from the schemas, so a new field is either tested automatically or fails until it is given a
 * sample.
 */
public abstract class FieldScenarios {

    static final String REFERRED = """
            network "alpha" {}
            network "beta" {}
            secret "alpha" { driver { name = "vault" } }
            secret "beta" { driver { name = "vault" } }
            config "alpha" { value = "1" }
            config "beta" { value = "2" }
            """;

    private static final List<String> MOMENTS = List.of("without", "set", "changed", "removed");

    /**
     * The topology that was applied last. Removing one field yields the starting topology of the next, which need not
     * be applied again.
     */
    private String settled = "";

    /** Returns the directory that holds the topology. */
    protected abstract Path directory();

    /** Returns the clock that skep runs with. */
    protected abstract Pace pace();

    /** Returns the {@code driver} block for additional hosts. */
    protected abstract String driver();

    /** Returns a topology with a name, a manager {@code one} and a worker {@code two}. */
    protected abstract String fleet();

    /** Returns the attributes that every service sets. */
    protected abstract Map<String, String> service();

    /**
     * Returns whether the top-level fields of a node or the swarm are tested together, which saves time where each
     * apply is slow.
     */
    protected abstract boolean together();

    @Test
    void service_fields_converge() throws IOException {
        walk("service", REFERRED, service());
    }

    @Test
    void network_fields_converge() throws IOException {
        walk("network", """
                config_network "alpha" { subnet = "10.81.0.0/24" }
                config_network "beta" { subnet = "10.82.0.0/24" }
                """, Map.of());
    }

    @Test
    void config_network_fields_converge() throws IOException {
        walk("config_network", "", Map.of());
    }

    @Test
    void config_fields_converge() throws IOException {
        walk("config", "", Map.of("value", "\"old\""));
    }

    @Test
    void secret_fields_converge() throws IOException {
        Files.writeString(directory().resolve("one.pem"), "one");
        Files.writeString(directory().resolve("two.pem"), "two");
        Files.writeString(directory().resolve("old.pem"), "old");
        walk("secret", "", Map.of("value", "sensitive(file(\"old.pem\"))"));
    }

    @Test
    protected void of_a_node() throws IOException {
        walkNode();
    }

    /** Tests the fields of a node on a third host, one round at a time. */
    protected final void walkNode() throws IOException {
        for (List<Sample> round : rounds(samples("node", NodeType.BLOCK_SCHEMA))) {
            alone(round, Map.of("role", "\"worker\""), """
                    host "three" {
                      DRIVER
                      engine {}
                      swarm {
                        %s
                      }
                    }
                    """);
        }
    }

    @Test
    protected void of_the_swarm() throws IOException, InterruptedException {
        walkSwarm();
    }

    /** Tests the fields that can change on a running swarm, one round at a time. */
    protected final void walkSwarm() throws IOException, InterruptedException {
        authority("one");
        authority("two");
        List<Sample> changeable = samples("swarm", schema("swarm")).stream()
                .filter(sample -> !sample.attribute().replaces())
                .toList();
        for (List<Sample> round : rounds(changeable)) {
            alone(round, Map.of(), "swarm {\n%s\n}\n");
        }
    }

    @Test
    void rejects_changes_to_swarm_fields_that_are_fixed_at_initialization() throws IOException {
        List<Sample> fixed = samples("swarm", schema("swarm")).stream()
                .filter(sample -> sample.attribute().replaces())
                .toList();
        assertThat(fixed).isNotEmpty();
        String all = fixed.stream().map(sample -> sample.body("set", Map.of())).collect(Collectors.joining());
        Files.writeString(directory().resolve("main.hcl"), fleet() + "swarm {\n" + all + "}\n");
        settle("set");
        for (Sample sample : fixed) {
            for (String moment : List.of("changed", "removed")) {
                String other = all.replace(sample.body("set", Map.of()), sample.body(moment, Map.of()));
                Files.writeString(directory().resolve("main.hcl"), fleet() + "swarm {\n" + other + "}\n");
                Left refused = skep().type("plan");
                assertThat(refused.exit()).as(sample.key() + " " + moment).isNotZero();
                assertThat((refused.out() + refused.err()).replaceAll("\\s+", " "))
                        .contains("These settings are fixed when the swarm is initialized: " + sample.attribute().name());
            }
        }
    }

    private SimulatedSkep skep() {
        return new SimulatedSkep(directory(), pace());
    }

    /** Generates a self-signed CA as {@code NAME.pem} and {@code NAME.key}. */
    private void authority(String name) throws IOException, InterruptedException {
        String line = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 3650"
                + " -subj /CN=NAME -keyout NAME.key -out NAME.pem";
        Process making = new ProcessBuilder(line.replace("NAME", name).split(" ", -1))
                .directory(directory().toFile())
                .redirectErrorStream(true)
                .start();
        String said = new String(making.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(making.waitFor()).as(said).isZero();
    }

    /** Tests all fields of a resource kind at once, with a separate resource for each field. */
    void walk(String kind, String more, Map<String, String> always) throws IOException {
        List<Sample> samples = samples(kind, schema(kind));
        for (String moment : MOMENTS) {
            String blocks =
                    samples.stream().map(sample -> sample.block(moment, always)).collect(Collectors.joining());
            Files.writeString(directory().resolve("main.hcl"), fleet() + more + blocks);
            String told = settle(moment);
            if (moment.equals("set") || moment.equals("changed")) {
                samples.stream()
                        .filter(Sample::changes)
                        .forEach(sample -> assertThat(told).as(moment).contains(kind + "." + sample.name()));
            }
        }
    }

    /**
     * Groups the samples into rounds. Fields that force replacement are kept apart, because a replacement would hide
     * whether the other fields are updated in place.
     */
    private List<List<Sample>> rounds(List<Sample> samples) {
        return List.copyOf(samples.stream()
                .collect(Collectors.groupingBy(
                        sample -> together()
                                        && sample.within().isEmpty()
                                        && !sample.key().equals("node.role")
                                ? "replaces: " + sample.attribute().replaces()
                                : sample.key(),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values());
    }

    /** Tests the fields of one round on a single resource. */
    void alone(List<Sample> round, Map<String, String> always, String block) throws IOException {
        Sample sample = round.getFirst();
        String keys = round.stream().map(Sample::key).collect(Collectors.joining(", "));
        List<String> told = new ArrayList<>();
        for (String moment : MOMENTS) {
            String body = round.stream()
                    .map(each -> each.body(moment, each.equals(sample) ? always : Map.of()))
                    .collect(Collectors.joining());
            Files.writeString(
                    directory().resolve("main.hcl"),
                    fleet() + block.replace("DRIVER", driver()).replace("%s", body));
            told.add(settle(keys + " " + moment));
        }
        String address = sample.kind().equals("swarm") ? "swarm.cluster" : sample.kind() + ".three";
        assertThat(told.subList(1, 3).stream().anyMatch(text -> text.contains(address)))
                .as(keys)
                .isEqualTo(round.stream().anyMatch(Sample::changes));
        if (round.size() > 1) {
            round.forEach(each -> assertThat(told.get(1) + told.get(2))
                    .contains(each.attribute().name()));
        }
    }

    /**
     * Applies the current topology, asserts that the next plan is empty, and returns the output of the apply. Returns
     * an empty string if the topology has not changed.
     */
    private String settle(String moment) throws IOException {
        String written = Files.readString(directory().resolve("main.hcl"));
        if (written.equals(settled)) {
            return "";
        }
        settled = written;
        Left applied = skep().type("apply", "-auto-approve");
        assertThat(applied.exit())
                .as(moment + "\n" + applied.out() + applied.err())
                .isZero();
        Left plan = skep().type("plan", "-detailed-exitcode", "-concise");
        assertThat(plan.exit()).as(moment + "\n" + plan.out() + plan.err()).isZero();
        return applied.out();
    }

    private static Schema schema(String kind) {
        return SwarmTypes.resources(_ -> List.of()).stream()
                .filter(each -> each.kind().equals(kind))
                .findFirst()
                .orElseThrow()
                .schema();
    }

    static List<Sample> samples(String kind, Schema schema) {
        List<Sample> samples = new ArrayList<>();
        collect(samples, kind, List.of(), schema);
        assertThat(samples).isNotEmpty();
        return samples;
    }

    private static void collect(List<Sample> samples, String kind, List<Nested> within, Schema schema) {
        for (Attribute attribute : schema.attributes()) {
            Sample.of(kind, within, attribute).ifPresent(samples::add);
        }
        for (Nested block : schema.blocks()) {
            List<Nested> inner = new ArrayList<>(within);
            inner.add(block);
            collect(samples, kind, inner, block.schema());
        }
    }
}
