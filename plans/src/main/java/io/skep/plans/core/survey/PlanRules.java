package io.skep.plans.core.survey;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ReadContext;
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
        Set<Class<?>> resultTypes = new HashSet<>();
        for (Survey<?> survey : surveys) {
            if (!resultTypes.add(survey.type())) {
                throw new IllegalArgumentException(
                        "two surveys return " + survey.type().getName());
            }
        }
    }

    /** Returns these rules, without surveys and forecasts. */
    public static PlanRules of(List<OrderRule> ordering) {
        return new PlanRules(ordering, List.of(), List.of(), List.of());
    }

    public PlanRules withOrdering(List<OrderRule> others) {
        return new PlanRules(others, surveys, forecasts, implications);
    }

    /** Runs the surveys that follow a refresh. */
    public SurveyResults surveyRefresh(ReadContext context, SurveyScope scope) throws InterruptedException {
        SurveyResults results = SurveyResults.NONE;
        for (Survey<?> survey : surveys) {
            if (survey instanceof Survey.OfRefresh<?> ofRefresh) {
                results = results.plus(run(ofRefresh, context, scope));
            }
        }
        return results;
    }

    /** Runs the surveys that need a plan's changes. */
    public SurveyResults surveyChanges(ReadContext context, SurveyScope scope, List<Change> changes)
            throws InterruptedException {
        SurveyResults results = SurveyResults.NONE;
        for (Survey<?> survey : surveys) {
            if (survey instanceof Survey.OfChanges<?> ofChanges) {
                results = results.plus(run(ofChanges, context, scope, changes));
            }
        }
        return results;
    }

    /** Runs the surveys that only a command needs. */
    public SurveyResults surveyCommand(ReadContext context, SurveyScope scope) throws InterruptedException {
        SurveyResults results = SurveyResults.NONE;
        for (Survey<?> survey : surveys) {
            if (survey instanceof Survey.OfCommand<?> ofCommand) {
                results = results.plus(run(ofCommand, context, scope));
            }
        }
        return results;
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
            Survey.OfRefresh<T> survey, ReadContext context, SurveyScope scope) throws InterruptedException {
        try {
            return resultOf(survey, survey.reader().read(context, scope));
        } catch (RemoteException e) {
            // Only warn, because the user may need this plan to repair whatever made the survey fail.
            context.warnNow(CHECK_SKIPPED, "the plan's impact may be incomplete: " + e.getMessage());
            return SurveyResults.NONE;
        }
    }

    private static <T extends Record> SurveyResults run(
            Survey.OfChanges<T> survey, ReadContext context, SurveyScope scope, List<Change> changes)
            throws InterruptedException {
        return resultOf(survey, survey.reader().read(context, scope, changes));
    }

    private static <T extends Record> SurveyResults run(
            Survey.OfCommand<T> survey, ReadContext context, SurveyScope scope) throws InterruptedException {
        return run(new Survey.OfRefresh<>(survey.type(), survey.reader()), context, scope);
    }

    private static <T extends Record> SurveyResults resultOf(Survey<T> survey, Optional<T> result) {
        return result.map(found -> SurveyResults.NONE.with(survey.type(), found))
                .orElse(SurveyResults.NONE);
    }
}
