package io.skep.guards;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Packages are small, form no cycles, and hold types whose names are unique. */
@Tag("long")
class PackageLayoutTest {
    private static final int MAX_TYPES = 25;

    @Test
    void packages_form_no_cycles() {
        slices().matching("io.skep.(**)").should().beFreeOfCycles().check(ProductionClasses.ALL);
    }

    @Test
    void a_package_has_at_most_twenty_five_types() throws IOException {
        assertThat(mainTypesBy(Path::getParent))
                .isNotEmpty()
                .allSatisfy((directory, types) ->
                        assertThat(types.size()).as("types in %s", directory).isLessThanOrEqualTo(MAX_TYPES));
    }

    @Test
    void no_two_types_share_a_name() throws IOException {
        assertThat(mainTypesBy(Path::getFileName).values()).isNotEmpty().noneMatch(files -> files.size() > 1);
    }

    /** Reads file names, because the drivers with class loaders of their own are not on the class path. */
    private static Map<Path, List<Path>> mainTypesBy(Function<Path, Path> key) throws IOException {
        return JavaSources.all().stream()
                .filter(file -> file.toString().contains("/src/main/java/") && !file.endsWith("package-info.java"))
                .collect(groupingBy(key));
    }
}
