package io.skep.cli.scenarios.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.cli.scenarios.harness.CommandRunner;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.Declared;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.fake.FakePace;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.resource.OnHostType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A kind that skep has never heard of works in every command once it is registered. */
class NewKindTest {
    private static final Components COMPONENTS = withNotices(Components.real());

    private static final String TOPOLOGY = """
            skep { name = "shop" }
            host "a" {
              driver "simulated" {}
            }
            notice "board" {
              for_each = toset(["motd", "issue"])
              host     = host.a
              path     = "/etc/${each.key}"
              text     = "welcome"
            }
            """;

    /** A small file on a host. */
    static final class NoticeType extends OnHostType implements Declared {
        private static final Schema SCHEMA = Schema.of(
                HOST,
                Attribute.required("path", new Type.Text(), "Where the notice is posted.")
                        .replacing(),
                Attribute.required("text", new Type.Text(), "What it says."));
        private static final SpecReader<Notice> READER = SpecReader.of(Notice.class, SCHEMA);

        record Notice(String path, String text) {}

        record Post(Address address, Entries spec, boolean remove) implements Step.Harmless {
            @Override
            public Address target() {
                return hostOf(address, spec);
            }

            @Override
            public String title() {
                return (remove ? "Remove " : "Post ") + address;
            }

            @Override
            public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
                Notice notice = READER.read(spec);
                if (remove) {
                    context.connect(target()).run(Command.mutating("unlink", notice.path()));
                } else {
                    context.connect(target())
                            .upload(notice.text().getBytes(StandardCharsets.UTF_8), notice.path(), "644");
                }
                return Entries.NONE;
            }
        }

        @Override
        public String kind() {
            return "notice";
        }

        @Override
        public Schema schema() {
            return SCHEMA;
        }

        @Override
        public Heading heading() {
            return new Heading(45, "Notices");
        }

        @Override
        public List<String> outputNames() {
            return List.of();
        }

        @Override
        protected Observed read(ReadContext context, RefreshTarget target, Address host)
                throws RemoteException, InterruptedException {
            CommandResult file = context.connectReadOnly(host)
                    .query(Command.readOnly("more", READER.read(target.spec()).path()));
            return file.isSuccess()
                    ? new Observed.Present(target.spec().with("text", Values.text(file.stdout())), Entries.NONE)
                    : new Observed.Absent();
        }

        @Override
        protected Step configure(Address address, Entries spec) {
            return new Post(address, spec, false);
        }

        @Override
        protected Step remove(Address address, Entries spec) {
            return new Post(address, spec, true);
        }

        @Override
        public Optional<CommandResult> simulate(Command command, SortedMap<String, String> files) {
            String[] words = command.line().split(" ", 2);
            if (!Set.of("more", "unlink").contains(words[0])) {
                return Optional.empty();
            }
            String text = words[0].equals("more") ? files.get(words[1]) : files.remove(words[1]);
            return Optional.of(
                    text == null ? new CommandResult(1, "", "no such file") : new CommandResult(0, text, ""));
        }

        @Override
        public Map<String, Class<? extends Step>> stepClasses() {
            return Map.of("post-notice", Post.class);
        }
    }

    @TempDir
    private Path directory;

    private final FakePace clock = new FakePace();

    @BeforeEach
    void writeTopology() throws IOException {
        write(TOPOLOGY);
    }

    private static Components withNotices(Components real) {
        List<ResourceType> types = new ArrayList<>(real.resourceTypes());
        types.add(new NoticeType());
        return new Components(
                types, real.blocks(), real.rules(), real.connectionFactory(), real.providers(), real.stateStore());
    }

    @Test
    void is_validated_and_explained() throws IOException {
        run(0, "validate");
        assertThat(run(0, "explain", "notice.path")).contains("Where the notice is posted.");

        write(TOPOLOGY.replace("text ", "txet "));
        assertThat(run(1, "validate")).contains("txet", "\"text\"");
    }

    @Test
    void is_planned_applied_repaired_and_removed() throws IOException {
        assertThat(run(0, "plan", "-full", "-out=next.plan"))
                .containsSubsequence("Hosts", "host.a", "Notices", "notice.board[\"issue\"]", "notice.board[\"motd\"]");
        run(0, "apply", "next.plan");
        run(0, "plan", "-detailed-exitcode");

        run(0, "exec", "-host=a", "--", "unlink", "/etc/motd");
        assertThat(run(2, "plan", "-detailed-exitcode")).contains("changed outside of skep", "1 to add");
        run(0, "apply", "-auto-approve");
        assertThat(run(0, "exec", "-host=a", "--", "more", "/etc/motd")).contains("welcome");

        write(TOPOLOGY.replace("\"motd\", ", ""));
        assertThat(run(0, "apply", "-auto-approve")).contains("Remove notice.board[\"motd\"]");
        assertThat(run(0, "exec", "-host=a", "--", "more", "/etc/issue")).contains("welcome");
    }

    @Test
    void follows_its_host_through_a_replacement() {
        run(0, "apply", "-auto-approve");

        assertThat(run(0, "apply", "-auto-approve", "-replace=host.a"))
                .contains("Post notice.board[\"motd\"]")
                .doesNotContain("Remove notice");
        run(0, "plan", "-detailed-exitcode");
    }

    @Test
    void is_tested_and_rehearsed() throws IOException {
        Files.writeString(directory.resolve("notices.skeptest.hcl"), "run \"posts\" {}\n");
        assertThat(run(0, "test", "-verbose")).contains("notice.board[\"motd\"]", "1 passed");

        run(0, "apply", "-auto-approve");
        write(TOPOLOGY.replace("welcome", "goodbye"));
        assertThat(run(0, "rehearse")).contains("Post notice.board[\"motd\"]").doesNotContain("The copy has no notice");
        assertThat(run(0, "exec", "-host=a", "--", "more", "/etc/motd")).contains("welcome");
    }

    private void write(String topology) throws IOException {
        Files.writeString(directory.resolve("main.hcl"), topology);
    }

    private String run(int exitCode, String... words) {
        return new CommandRunner(directory, Map.of(), clock, () -> COMPONENTS).output(exitCode, words);
    }
}
