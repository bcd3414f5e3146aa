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
 * Every field that may be written of what runs in a swarm is set, changed and taken out again, and each time the next plan
 * is empty. The fields come from the schemas: one that is added is tested, or asks for a sample.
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

    private static final List<String> MOMENTS = List.of("without", "set", "changed", "taken out");

    /** What was applied last: one field is taken out, and the next one begins there. */
    private String settled = "";

    /** Where the topology is. */
    protected abstract Path directory();

    /** How time passes. */
    protected abstract Pace pace();

    /** The block that says where hosts come from. */
    protected abstract String driver();

    /** A topology's name, a manager {@code one} and a worker {@code two}. */
    protected abstract String fleet();

    /** What every service says. */
    protected abstract Map<String, String> service();

    /** Whether a resource that there is once has its plain fields tried at the same time, for where each apply is dear. */
    protected abstract boolean together();

    @Test
    void of_a_service() throws IOException {
        walk("service", REFERRED, service());
    }

    @Test
    void of_a_network() throws IOException {
        walk("network", """
                config_network "alpha" { subnet = "10.81.0.0/24" }
                config_network "beta" { subnet = "10.82.0.0/24" }
                """, Map.of());
    }

    @Test
    void of_a_config_network() throws IOException {
        walk("config_network", "", Map.of());
    }

    @Test
    void of_a_config() throws IOException {
        walk("config", "", Map.of("value", "\"old\""));
    }

    @Test
    void of_a_secret() throws IOException {
        Files.writeString(directory().resolve("one.pem"), "one");
        Files.writeString(directory().resolve("two.pem"), "two");
        Files.writeString(directory().resolve("old.pem"), "old");
        walk("secret", "", Map.of("value", "sensitive(file(\"old.pem\"))"));
    }

    @Test
    protected void of_a_node() throws IOException {
        walkNode();
    }

    /** Round by round, on a third host. */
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

    /** Round by round, what a running swarm can change. */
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
    void of_the_swarm_where_it_is_fixed_when_that_begins() throws IOException {
        List<Sample> fixed = samples("swarm", schema("swarm")).stream()
                .filter(sample -> sample.attribute().replaces())
                .toList();
        assertThat(fixed).isNotEmpty();
        String all = fixed.stream().map(sample -> sample.body("set", Map.of())).collect(Collectors.joining());
        Files.writeString(directory().resolve("main.hcl"), fleet() + "swarm {\n" + all + "}\n");
        settle("set");
        for (Sample sample : fixed) {
            for (String moment : List.of("changed", "taken out")) {
                String other = all.replace(sample.body("set", Map.of()), sample.body(moment, Map.of()));
                Files.writeString(directory().resolve("main.hcl"), fleet() + "swarm {\n" + other + "}\n");
                Left refused = skep().type("plan");
                assertThat(refused.exit()).as(sample.key() + " " + moment).isNotZero();
                assertThat(refused.out() + refused.err())
                        .contains("Fixed when the swarm began: "
                                + sample.attribute().name());
            }
        }
    }

    private SimulatedSkep skep() {
        return new SimulatedSkep(directory(), pace());
    }

    /** Makes NAME.pem and NAME.key. */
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

    /** Many resources at once, each with one field of its own. */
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

    /** One that makes its resource anew would hide whether the others change where it stands. */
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

    /** One resource that there is once, with the fields of a round. */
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

    /** Applies what is written; the next plan is empty. */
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
