package io.skep.plans.core.survey;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.effect.PlanEffects;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the modules contribute to a plan besides their resource types.
 *
 * @param ordering the ordering rules and checks, which the constructor sorts by their stages
 */
public record PlanRules(
        List<OrderRule> ordering,
        List<Survey<?>> surveys,
        List<Forecast> forecasts,
        List<PlannedImplication> implications) {
    public PlanRules {
        ordering =
                ordering.stream().sorted(Comparator.comparing(OrderRule::stage)).toList();
        surveys = List.copyOf(surveys);
        forecasts = List.copyOf(forecasts);
        implications = List.copyOf(implications);
        Set<List<Class<?>>> resultTypes = new HashSet<>();
        for (Survey<?> survey : surveys) {
            if (!resultTypes.add(List.of(survey.getClass(), survey.type()))) {
                throw new IllegalArgumentException(
                        "two surveys return " + survey.type().getName());
            }
        }
    }

    public PlanRules withOrdering(List<OrderRule> others) {
        return new PlanRules(others, surveys, forecasts, implications);
    }

    /** Runs the surveys that follow a refresh. */
    public SurveyResults surveyRefresh(ReadContext context, SurveyScope scope) throws InterruptedException {
        return runAll(Survey.OfRefresh.class, context, scope, List.of());
    }

    /** Runs the surveys that need a plan's changes. */
    public SurveyResults surveyChanges(ReadContext context, SurveyScope scope, List<Change> changes)
            throws InterruptedException {
        return runAll(Survey.OfChanges.class, context, scope, changes);
    }

    /** Runs the surveys that only a command needs. */
    public SurveyResults surveyCommand(ReadContext context, SurveyScope scope) throws InterruptedException {
        return runAll(Survey.OfCommand.class, context, scope, List.of());
    }

    /** Runs the surveys of one kind at the same time. What several of them need is read once. */
    private SurveyResults runAll(Class<?> kind, ReadContext context, SurveyScope scope, List<Change> changes)
            throws InterruptedException {
        List<Survey<?>> due = surveys.stream().filter(kind::isInstance).toList();
        return FanOut.map(due, scope.parallelism(), survey -> run(survey, context, scope, changes)).stream()
                .reduce(SurveyResults.NONE, SurveyResults::plus);
    }

    /** Returns the forecasts that need no read. */
    public Entries forecast(PlanContext context) {
        return forecastsOf(Forecast.Computed.class).stream()
                .map(computed -> computed.forecast(context))
                .reduce(Entries.NONE, Entries::overlaidWith);
    }

    /** Returns the forecasts that read what a finished plan will affect. */
    public Entries surveyEffects(ReadContext context, SurveyScope scope, List<Change> changes, PlanEffects effects)
            throws InterruptedException {
        Entries found = Entries.NONE;
        for (Forecast.Surveyed surveyed : forecastsOf(Forecast.Surveyed.class)) {
            found = found.overlaidWith(surveyed.forecast(context, scope, changes, effects));
        }
        return found;
    }

    /** Returns each permanent loss that a plan would now cause, but that its forecasts do not announce. */
    public List<String> unforeseenLosses(
            ReadContext context, int parallelism, List<Change> changes, PlanEffects effects, Entries announced)
            throws InterruptedException {
        List<String> losses = new ArrayList<>();
        for (Forecast.Surveyed surveyed : forecastsOf(Forecast.Surveyed.class)) {
            losses.addAll(surveyed.unforeseenLosses(context, parallelism, changes, effects, announced));
        }
        return losses;
    }

    private <F extends Forecast> List<F> forecastsOf(Class<F> kind) {
        return forecasts.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    private static <T extends Record> SurveyResults run(
            Survey<T> survey, ReadContext context, SurveyScope scope, List<Change> changes)
            throws InterruptedException {
        try {
            Optional<T> result = switch (survey) {
                case Survey.OfRefresh<T> ofRefresh -> ofRefresh.reader().read(context, scope);
                case Survey.OfCommand<T> ofCommand -> ofCommand.reader().read(context, scope);
                case Survey.OfChanges<T> ofChanges -> ofChanges.reader().read(context, scope, changes);
            };
            return result.map(found -> SurveyResults.NONE.with(survey.type(), found))
                    .orElse(SurveyResults.NONE);
        } catch (RemoteException e) {
            // Only warn, because the user may need this plan to repair whatever made the survey fail.
            context.warnNow(CHECK_SKIPPED, "the plan's impact may be incomplete: " + e.getMessage());
            return SurveyResults.NONE;
        }
    }
}
