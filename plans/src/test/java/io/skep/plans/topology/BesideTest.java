package io.skep.plans.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.eval.Example;
import io.skep.plans.core.config.load.TopologyReader;
import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests blocks that reference other files and produce several resources with different addresses. */
class BesideTest {

    /** A {@code pile} block type that produces one {@code thing} resource for each line of a file. */
    private record PileBlockType() implements BlockType {
        @Override
        public String name() {
            return "pile";
        }

        @Override
        public boolean hasLabel() {
            return true;
        }

        @Override
        public Schema schema() {
            return Schema.of(Attribute.required("file", new Type.Text(), "The file that lists the resources."));
        }

        @Override
        public List<String> outputs() {
            return List.of();
        }

        @Override
        public List<Resource> resources(EvaluatedBlock block) {
            try {
                Beside files = block.files();
                String file = Values.textOf(block.body(), "file").orElseThrow();
                String secret = new String(files.bytes("secret.txt"), StandardCharsets.UTF_8);
                return files.document(file)
                        .text()
                        .lines()
                        .map(line -> new Resource(
                                Address.of("thing", block.address().name() + "_" + line),
                                Entries.NONE
                                        .with("length", Values.number(secret.length()))
                                        .with(
                                                "who",
                                                Values.text(files.environment().getOrDefault("WHO", ""))),
                                block.dependencies(),
                                block.range().toString()))
                        .toList();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static final List<BlockType> TYPES = Stream.concat(Example.TYPES.stream(), Stream.of(new PileBlockType()))
            .toList();
    private static final Address THING_A = Address.of("thing", "all_a");
    private static final Address THING_B = Address.of("thing", "all_b");

    @TempDir
    private Path directory;

    private final Diagnostics diagnostics = new Diagnostics();

    @BeforeEach
    void writeTopologyWithTwoResources() throws IOException {
        write("main.hcl", """
                pile "all" { file = "pile.txt" }
                network "after" { depends_on = [pile.all] }
                """);
        write("pile.txt", "a\nb\n");
        write("secret.txt", "hush");
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(directory.resolve(name), text);
    }

    private TopologyReader reader() {
        return new TopologyReader(TYPES, Map.of("WHO", "me"), diagnostics);
    }

    private Topology read() {
        return reader().read(directory, List.of()).orElseThrow(() -> new AssertionError(diagnostics.list()));
    }

    @Test
    void a_block_can_read_sibling_files_and_the_environment() {
        assertThat(read().resources()).containsKeys(THING_A, THING_B);
        assertThat(resource(THING_A).spec())
                .isEqualTo(Entries.NONE.with("length", Values.number(4)).with("who", Values.text("me")));
    }

    @Test
    void depending_on_a_block_depends_on_all_its_resources() {
        assertThat(resource(Address.of("network", "after")).dependencies()).containsExactly(THING_A, THING_B);
    }

    @Test
    void documents_are_part_of_the_topology_and_other_files_are_not() throws IOException {
        Topology before = read();
        write("secret.txt", "hush, now");
        assertThat(read().digest()).isEqualTo(before.digest());

        write("pile.txt", "a\n");
        assertThat(read().digest()).isNotEqualTo(before.digest());
        assertThat(before.sources()).containsOnlyKeys("main.hcl", "./pile.txt").containsEntry("./pile.txt", "a\nb\n");
    }

    @Test
    void keeps_documents_for_diagnostics() {
        TopologyReader reader = reader();
        reader.read(directory, List.of());

        assertThat(reader.files()).extracting(SourceFile::name).containsExactly("main.hcl", "pile.txt");
    }

    private Resource resource(Address address) {
        return Objects.requireNonNull(read().resources().get(address));
    }
}
