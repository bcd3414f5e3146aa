package io.skep.cli.scenarios.language;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.Error;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.skep.cli.simulated.SimulatedSkep;
import io.skep.plans.fake.FakePace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks with a real validator that the output of {@code skep schema} and {@code skep validate} agree. */
class SchemaCommandTest {

    private static final SchemaRegistry REGISTRY = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7);
    private static final String TEXT =
            new SimulatedSkep(Path.of(""), new FakePace()).run("schema").out();
    private static final Schema SCHEMA = REGISTRY.getSchema(TEXT, InputFormat.JSON);

    @TempDir
    private Path directory;

    @Test
    void is_a_valid_schema_with_descriptions_defaults_and_choices() {
        Schema metaSchema = REGISTRY.getSchema(SchemaLocation.of(SpecificationVersion.DRAFT_7.getDialectId()));
        JsonNode protocol = JsonMapper.shared().readTree(TEXT).at("/definitions/service.port/properties/protocol");

        assertThat(metaSchema.validate(TEXT, InputFormat.JSON)).isEmpty();
        assertThat(protocol.path("description").asString()).isEqualTo("The protocol.");
        assertThat(protocol.path("default").asString()).isEqualTo("tcp");
        assertThat(protocol.at("/anyOf/0/enum").toString()).isEqualTo("[\"tcp\",\"udp\",\"sctp\"]");
    }

    @ParameterizedTest
    @MethodSource("io.skep.cli.scenarios.language.ExamplesTest#examples")
    void accepts_every_example_as_json(Path example) throws IOException {
        if (Files.exists(example.resolve("topology.yaml"))) {
            assertThat(errors(Files.readString(example.resolve("topology.yaml"))))
                    .isEmpty();
            return;
        }
        try (Stream<Path> files = Files.walk(example)) {
            List<Path> topologies = files.filter(file -> file.toString().endsWith(".hcl"))
                    .filter(file -> !file.toString().endsWith(".skeptest.hcl"))
                    .toList();
            assertThat(topologies).isNotEmpty();
            for (Path file : topologies) {
                assertThat(SCHEMA.validate(HclAsJson.convert(Files.readString(file))))
                        .as(file.toString())
                        .isEmpty();
            }
        }
    }

    @Tag("lab")
    @ParameterizedTest
    @MethodSource("io.skep.cli.scenarios.language.ExamplesTest#sdkExamples")
    void accepts_the_examples_of_installed_drivers(Path example) throws IOException {
        accepts_every_example_as_json(example);
    }

    @Test
    void accepts_the_blocks_of_providers() throws IOException {
        assertThat(errors("""
                terraform: {required_providers: {dns: {source: hashicorp/dns, version: "~> 3"}}}
                provider: {dns: [{update: {server: ns1}}, {alias: other, update: {server: ns2}}]}
                resource:
                  dns_a_record_set:
                    www: {provider: dns.other, count: 2, zone: example.org., lifecycle: {prevent_destroy: true}}
                data: {dns_a_record_set: {db: {host: db.example.org}}}
                """)).isEmpty();
        assertThat(errors("resource: {dns_a_record_set: {zone: example.org.}}")).isNotEmpty();
    }

    @Test
    void accepts_every_part_of_the_language_in_yaml() throws IOException {
        String topology = """
                "//": a comment
                skep: {name: shop, expires_after: 8h, state: {encryption: {enforced: false}}}
                variable:
                  size:
                    type: number
                    default: 3
                    nullable: false
                    description: Managers.
                    validation: {condition: "${var.size > 0}", error_message: Too few.}
                locals: {driver: simulated, ports: [80, 443]}
                host:
                  manager:
                    count: ${var.size}
                    driver: "${{ (local.driver) = {} }}"
                    engine: {version: 28.5}
                    swarm: {role: manager, labels: {rack: 1, gone: null}}
                    lifecycle:
                      prevent_destroy: true
                      ignore_changes: [name]
                      precondition: [{condition: "${true}", error_message: Never.}]
                config: {page: {value: hello, lifecycle: {ignore_changes: all}}}
                service:
                  - web:
                      image: nginx
                      replicas: "2"
                      mode: "%{ if true }replicated%{ endif }"
                      user: null
                      depends_on: ["${config.page}"]
                      config: {source: "${config.page}", mode: 0440}
                      resources: {limits: {memory: 1.5GiB, cpus: 0.5}}
                      update: {delay: 1m30s, monitor: 0}
                      dynamic:
                        port: {for_each: "${local.ports}", iterator: it, content: {target: "${it.value}"}}
                hook:
                  balancer:
                    on: [before_drain, after_return]
                    remote: [lbctl, sync]
                    hosts: [host.manager]
                    environment: {MODE: soft}
                    timeout: 1m
                moved: [{from: config.old, to: config.page}]
                removed: {from: service.old, lifecycle: {destroy: false}}
                check: {size: {assert: {condition: "${var.size < 9}", error_message: Too many.}}}
                policy: {any: {condition: "${true}", error_message: Never., enforcement: advisory}}
                output:
                  size: {value: "${var.size}", precondition: {condition: "${true}", error_message: Never.}}
                """;

        assertThat(validate(topology).err()).isEmpty();
        assertThat(errors(topology)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hosts: {}                                                       | hosts
            service: {web: {replicas: 1}}                                   | image
            service: {web: {image: a, replica: 1}}                          | replica
            service: {web: {image: a, replicas: many}}                      | /replicas
            service: {web: {image: a, replicas: 1.5}}                       | /replicas
            service: {web: {image: a, mode: globl}}                         | /mode
            service: {web: {image: a, env: [A=1]}}                          | /env
            service: {web: {image: a, update: {delay: 10}}}                 | /delay
            service: {web: {image: a, port: [{published: 80}]}}             | target
            service: {web: {image: a, resources: {limits: {memory: 1x}}}}   | /memory
            service: {web: {image: a, dynamic: {port: {content: {target: 1}}}}} | for_each
            service: {my web: {image: a}}                                   | my web
            host: {a: {swarm: {role: manager}}}                             | driver
            host: {a: {driver: {simulatd: {}}}}                             | simulatd
            host: {a: {driver: {simulated: {}, lab: {}}}}                   | /driver
            host: {a: {driver: simulated}}                                  | /driver
            host: {a: {driver: {simulated: {}}, lifecycle: {prevent: true}}} | prevent
            hook: {a: {on: [after_drain], local: [x]}}                      | /on
            skep: {expires_after: soon}                                     | /expires_after
            variable: {a: {default: 1, sensitive: maybe}}                   | /sensitive
            output: {a: {description: x}}                                   | value
            """)
    void rejects_what_skep_rejects(String topology, String culprit) throws IOException {
        assertThat(errors(topology)).anySatisfy(error -> assertThat(error).contains(culprit));
        assertThat(validate(topology).exit()).isEqualTo(1);
    }

    @Test
    void has_every_block_that_explain_lists() {
        String list =
                new SimulatedSkep(directory, new FakePace()).run("explain").out();
        String[] blocks =
                list.substring(list.indexOf(": ") + 2, list.indexOf('\n')).split(", ", -1);

        assertThat(blocks).contains("host", "hook", "image");
        assertThat(JsonMapper.shared()
                        .readTree(TEXT)
                        .at("/definitions/topology/properties")
                        .propertyNames())
                .contains(blocks);
    }

    @Test
    void knows_the_backends_and_the_option_names_of_docker_machine() {
        assertThat(errors("skep: {state: {postgres: {url: x}}}")).isEmpty();
        assertThat(errors("skep: {state: {postgres: {uri: x}}}")).isNotEmpty();
        assertThat(errors("host: {a: {driver: {generic: {generic-ip-address: x}}}}"))
                .isEmpty();
        assertThat(errors("host: {a: {driver: {generic: {generic_ip_address: x}}}}"))
                .isEmpty();
    }

    private static List<String> errors(String yaml) {
        return SCHEMA.validate(yaml, InputFormat.YAML).stream()
                .map(Error::toString)
                .toList();
    }

    private SimulatedSkep.RunResult validate(String yaml) throws IOException {
        Files.writeString(directory.resolve("topology.yaml"), yaml);
        return new SimulatedSkep(directory, new FakePace()).run("validate");
    }
}
