package io.skep.provision.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Attribute;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.fake.FakeHostContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArchiveTypeTest {

    private static final Address WEB = Address.of("archive", "web");

    @TempDir
    private Path directory;

    private final ArchiveType type = new ArchiveType();

    @Test
    void renaming_the_file_is_an_update_and_not_a_replacement() {
        Entries before = spec("old.tar");
        Entries after = spec("new.tar");

        assertThat(type.schema().attributes()).noneMatch(Attribute::replaces);
        assertThat(type.updateSteps(new Change.Update(WEB, before, after, List.of()), new FakePlanContext()))
                .containsExactly(new RemoveArchive(WEB, before), new BuildArchive(WEB, after, false));
        assertThat(type.updateSteps(new Change.Update(WEB, before, before, List.of()), new FakePlanContext()))
                .containsExactly(new BuildArchive(WEB, before, true));
    }

    @Test
    void refresh_reads_the_file_in_the_state_and_not_the_renamed_one() throws IOException {
        Files.writeString(directory.resolve("old.tar"), "old");
        FakeHostContext context = new FakeHostContext(directory);

        assertThat(type.read(
                        context,
                        new RefreshTarget(
                                WEB, Optional.of(spec("new.tar")), Optional.of(spec("old.tar")), Entries.NONE)))
                .isEqualTo(new Observed.Present(spec("old.tar"), Entries.NONE));
        Files.delete(directory.resolve("old.tar"));
        assertThat(type.read(
                        context,
                        new RefreshTarget(
                                WEB, Optional.of(spec("new.tar")), Optional.of(spec("old.tar")), Entries.NONE)))
                .isInstanceOf(Observed.Absent.class);
    }

    private static Entries spec(String file) {
        return Entries.of(Map.of("file", Values.text(file), "build", Values.texts(List.of("sh", "make.sh"))));
    }
}
