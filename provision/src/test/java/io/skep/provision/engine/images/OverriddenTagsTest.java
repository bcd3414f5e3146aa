package io.skep.provision.engine.images;

import static io.skep.plans.testing.ExpectedWarnings.assertRaised;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.provision.warning.EngineWarnings;
import java.util.List;
import org.junit.jupiter.api.Test;

class OverriddenTagsTest {
    @Test
    void the_warning_names_the_archive_that_keeps_the_tag() {
        OverriddenTags tags = new OverriddenTags(List.of(new OverriddenTags.Conflict("web:1", "old.tar", "new.tar")));

        Diagnostic warning =
                assertRaised(EngineWarnings.ARCHIVE_TAG_CONFLICT, tags.warnings(Address.of("engine", "a")));

        assertThat(warning.detail()).contains("The engines keep that of new.tar");
    }
}
