package io.skep.guards;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.skep.cli.operation.ApplyWorkflow;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.Hosts;
import io.skep.plans.core.apply.ApplyOperation;
import io.skep.plans.core.command.CommandOperation;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanMetadata;
import io.skep.plans.core.refresh.HostAccess;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.runtime.StopSignal;
import io.skep.plans.failure.NextStep;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A command only chooses steps. The planner makes the plan, and the shared workflow runs it, so that every command has
 * the same order, refusals, impact and read-back.
 */
@Tag("long")
class OneWayToChangeTest {
    private static final String CONSTRUCTOR = "<init>";

    /** One stage on the way to a host, and the top-level classes or the packages that may enter it. */
    @SuppressWarnings("ImmutableEnumChecker") // a stateless predicate and an immutable list
    enum Stage {
        BUILD_A_PLAN(creates(Plan.class), "Plan", "Planner", "CommandOperation"),
        PLAN_CHOSEN_STEPS(creates(CommandOperation.class), "CommandRun", "FailedReleases"),
        /**
         * {@code orphans} runs the planner's own destroy plan, for a lost state. A failed release goes back within the apply that the
         * user has approved, and touches only the services of that release.
         */
        SKIP_IMPACT_AND_APPROVAL(calls(ApplyWorkflow.class, "run"), "CommandRun", "OrphansCommand", "FailedReleases"),
        /** Rehearsals and tests apply the planner's plans to a cluster that they throw away. */
        EXECUTE_A_PLAN(
                creates(ApplyOperation.class),
                "ApplyOperation",
                "ApplyWorkflow",
                "Rehearsal",
                "TestRunExecutor",
                "TestFileRunner"),
        /** No step runs without a context. */
        CREATE_A_CONTEXT(creates(ApplyContext.class), "StepRunner", "ApplyOperation"),
        /** {@code skep machine} keeps docker-machine's commands, and has no topology and no plan. */
        CONNECT_FOR_WRITING(
                calls(Hosts.class, "connect")
                        .and(access -> !access.getOriginOwner().isAssignableTo(Hosts.class)),
                "StepContext",
                "DefaultPreflightContext",
                "HostAccess",
                "io.skep.cli.machine"),
        RUN_THE_USERS_COMMAND(calls(HostAccess.class, "connect"), "SelectedTask", "OneOffContainer", "ParallelExec");

        private final Predicate<JavaAccess<?>> entry;
        private final List<String> allowed;

        Stage(Predicate<JavaAccess<?>> entry, String... allowed) {
            this.entry = entry;
            this.allowed = List.of(allowed);
        }

        Stream<JavaAccess<?>> entries(JavaClasses classes) {
            return classes.stream()
                    .flatMap(type -> type.getAccessesFromSelf().stream())
                    .filter(entry);
        }

        List<String> violations(JavaClasses classes) {
            return entries(classes)
                    .filter(access -> allowed.stream().noneMatch(name -> isIn(access.getOriginOwner(), name)))
                    .map(JavaAccess::getDescription)
                    .toList();
        }
    }

    @ParameterizedTest
    @EnumSource
    void only_the_planner_and_the_shared_workflow_may(Stage stage) {
        assertThat(stage.violations(ProductionClasses.ALL))
                .as("hand the steps to CommandRun.execute instead")
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void every_exception_is_still_needed(Stage stage) {
        assertThat(stage.allowed)
                .allMatch(name ->
                        stage.entries(ProductionClasses.ALL).anyMatch(access -> isIn(access.getOriginOwner(), name)));
    }

    @Test
    void a_command_that_goes_its_own_way_is_reported() {
        JavaClasses classes = new ClassFileImporter()
                .importClasses(RogueCommand.class, RogueCommand.OwnContext.class, StepRunningContext.class);

        assertThat(Stage.values())
                .allSatisfy(stage -> assertThat(stage.violations(classes))
                        .as("%s", stage)
                        .anyMatch(violation -> violation.contains("RogueCommand")));
    }

    private static Predicate<JavaAccess<?>> creates(Class<?> type) {
        return calls(type, CONSTRUCTOR);
    }

    private static Predicate<JavaAccess<?>> calls(Class<?> type, String name) {
        return access ->
                access.getName().equals(name) && access.getTargetOwner().isAssignableTo(type);
    }

    private static boolean isIn(JavaClass type, String classOrPackage) {
        String topLevelName = type.getName().replaceFirst("\\$.*", "");
        return topLevelName.equals(type.getPackageName() + "." + classOrPackage)
                || topLevelName.startsWith(classOrPackage + ".");
    }

    /** Is only read, and never runs. */
    record RogueCommand(OperationContext context, HostAccess access, ApplyWorkflow workflow) {
        void change(Plan plan, Address host) throws Exception {
            Plan own = new Plan(
                    plan.topology(),
                    "",
                    plan.lineage(),
                    0,
                    plan.desired(),
                    List.of(),
                    List.of(),
                    plan.steps(),
                    new TreeMap<>(),
                    plan.outputs(),
                    plan.sources(),
                    plan.variables(),
                    List.of(),
                    List.of(),
                    PlanMetadata.NONE);
            new ApplyOperation(context, new StopSignal()).run(own);
            workflow.run(own, context.resolver(), UnaryOperator.identity(), Optional.empty(), NextStep.skep("status"));
            context.hosts().connect(host, Entries.NONE);
            access.connect(host);
        }

        Function<OperationContext, CommandOperation> planner() {
            return CommandOperation::new;
        }

        /** Any constructor call of a context counts, also that of a subclass. */
        abstract static class OwnContext extends StepRunningContext {}
    }

    abstract static class StepRunningContext implements ApplyContext {}
}
