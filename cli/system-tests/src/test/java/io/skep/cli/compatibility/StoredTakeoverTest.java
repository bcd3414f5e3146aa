package io.skep.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** The record of a Terraform takeover, and the journal of an unfinished one, are still usable. */
class StoredTakeoverTest {
    @TempDir
    private Path target;

    @ParameterizedTest
    @MethodSource(Release.SINCE_0_4)
    void the_state_goes_back_with_its_lineage_and_types(Release release) throws Exception {
        Project project = release.fixture("takeover", target);
        project.assertEmptyPlan();

        JsonNode state = project.json("state", "pull", "-terraform");

        assertThat(state.path("lineage").asString()).isEqualTo("fixture");
        assertThat(state.path("serial").asInt()).isEqualTo(8);
        assertThat(state.at("/outputs/names/type")).hasToString("[\"set\",\"string\"]");
    }

    @ParameterizedTest
    @MethodSource(Release.SINCE_0_4)
    void an_unfinished_takeover_is_undone_and_starts_over(Release release) throws Exception {
        Project project = release.fixture("takeover-unfinished", target);

        project.run("adopt", "-terraform=.");

        assertThat(project.file("main.tf")).hasContent(TakeoverFixtures.CONFIGURATION);
        assertThat(project.file("extra.tf")).doesNotExist();
        project.assertEmptyPlan();
    }
}
