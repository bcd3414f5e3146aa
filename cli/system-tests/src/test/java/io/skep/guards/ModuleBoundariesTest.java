package io.skep.guards;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaPackage;
import io.skep.plans.text.Inspection;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The allowed dependencies: {@code cli -> {drivers, provision, swarm} -> plans}, and the layers inside the modules. */
@Tag("long")
class ModuleBoundariesTest {
    private static final List<String> SWARM_SUBJECTS = List.of(
            "warning",
            "engineapi",
            "manager",
            "network",
            "secret",
            "image",
            "service",
            "node",
            "impact",
            "volume",
            "stack",
            "cluster",
            "health",
            "usage",
            "fake");

    @ParameterizedTest
    @ValueSource(strings = {"plans", "drivers", "provision", "swarm", "cli", "cli.lsp"})
    void every_module_is_checked(String module) {
        assertThat(ProductionClasses.ALL).anyMatch(type -> type.getName().startsWith("io.skep." + module));
    }

    @ParameterizedTest
    @CsvSource({
        "plans, drivers",
        "plans, provision",
        "plans, swarm",
        "plans, cli",
        "drivers, provision",
        "drivers, swarm",
        "drivers, cli",
        "provision, drivers",
        "provision, swarm",
        "provision, cli",
        "swarm, drivers",
        "swarm, provision",
        "swarm, cli"
    })
    void a_module_does_not_depend_on(String module, String other) {
        forbid("io.skep." + module, "io.skep." + other);
    }

    @Test
    void the_core_phases_depend_only_on_earlier_ones() {
        List<String> phases = List.of("model", "config", "state", "refresh", "plan", "apply");
        for (int index = 0; index < phases.size(); index++) {
            for (String later : phases.subList(index + 1, phases.size())) {
                forbid("io.skep.plans.core." + phases.get(index), "io.skep.plans.core." + later);
            }
        }
    }

    @Test
    void the_top_level_of_swarm_lists_its_subjects() {
        assertThat(ProductionClasses.ALL.getPackage("io.skep.swarm").getSubpackages())
                .extracting(JavaPackage::getRelativeName)
                .containsExactlyInAnyOrderElementsOf(SWARM_SUBJECTS);
    }

    @Test
    void the_subjects_of_swarm_depend_only_on_earlier_ones() {
        List<String> allowed = new ArrayList<>();
        for (String subject : SWARM_SUBJECTS) {
            allowed.add("io.skep.swarm." + subject + "..");
            noClasses()
                    .that()
                    .resideInAPackage(allowed.getLast())
                    .should()
                    .dependOnClassesThat(resideInAPackage("io.skep.swarm..")
                            .and(resideOutsideOfPackages(allowed.toArray(String[]::new))))
                    .check(ProductionClasses.ALL);
        }
    }

    @Test
    void the_core_does_not_depend_on_a_backend() {
        forbid("io.skep.plans.core", "io.skep.plans.backends");
    }

    @Test
    void no_driver_depends_on_another() {
        slices().matching("io.skep.drivers.(*)..")
                .should()
                .notDependOnEachOther()
                .ignoreDependency(resideInAPackage("io.skep.drivers.registry"), alwaysTrue())
                .ignoreDependency(
                        resideInAnyPackage("io.skep.drivers.host..", "io.skep.drivers.rules", "io.skep.drivers.price"),
                        resideInAPackage("io.skep.drivers.registry"))
                .ignoreDependency(
                        alwaysTrue(),
                        resideInAnyPackage(
                                "io.skep.drivers.support",
                                "io.skep.drivers.vm",
                                "io.skep.drivers.host..",
                                "io.skep.drivers.warning"))
                .check(ProductionClasses.ALL);
    }

    @Test
    void the_hcl_library_depends_on_nothing_else_in_skep() {
        String[] library = {"io.skep.plans.hcl..", "io.skep.plans.text.."};
        noClasses()
                .that()
                .resideInAnyPackage(library)
                .should()
                .dependOnClassesThat(resideInAPackage("io.skep..").and(resideOutsideOfPackages(library)))
                .check(ProductionClasses.ALL);
    }

    @Test
    void only_the_ssh_package_uses_sshj() {
        noClasses()
                .that()
                .resideOutsideOfPackage("io.skep.provision.ssh..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("net.schmizz..", "com.hierynomus..")
                .check(ProductionClasses.ALL);
    }

    @Test
    void nothing_outside_the_language_server_depends_on_it_or_on_lsp4j() {
        noClasses()
                .that()
                .resideOutsideOfPackage("io.skep.cli.lsp..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.skep.cli.lsp..", "org.eclipse.lsp4j..")
                .check(ProductionClasses.ALL);
    }

    @Test
    void the_language_server_uses_no_library_that_its_class_loader_lacks() {
        noClasses()
                .that()
                .resideInAPackage("io.skep.cli.lsp..")
                .should()
                .dependOnClassesThat()
                .resideOutsideOfPackages("java..", "io.skep..", "org.eclipse.lsp4j..", "org.jspecify..", "")
                .check(ProductionClasses.ALL);
    }

    @Test
    void whatever_starts_a_process_refuses_during_an_inspection() {
        assertThat(ProductionClasses.ALL.stream()
                        .filter(type -> type.getMethodCallsFromSelf().stream()
                                .anyMatch(call -> call.getTargetOwner().isEquivalentTo(ProcessBuilder.class)
                                        && call.getName().equals("start")))
                        .filter(type -> type.getMethodCallsFromSelf().stream()
                                .noneMatch(call -> call.getTargetOwner().isEquivalentTo(Inspection.class)
                                        && call.getName().equals("refuse")))
                        .map(type -> type.getSimpleName()))
                .as("only commands, which no topology reaches, may leave out Inspection.refuse")
                .containsExactlyInAnyOrder("SshCommand", "SshPrograms");
    }

    private static void forbid(String from, String to) {
        noClasses()
                .that()
                .resideInAPackage(from + "..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage(to + "..")
                .check(ProductionClasses.ALL);
    }
}
