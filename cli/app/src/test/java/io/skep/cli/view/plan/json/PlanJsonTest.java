package io.skep.cli.view.plan.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.context.SkepVersion;
import io.skep.cli.view.plan.SamplePlans;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.InducedBy;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PlanJsonTest {
    @Test
    void renders_a_plan_in_terraforms_format() {
        Plan plan = SamplePlans.plan(
                List.of(),
                SamplePlans.outputs("ip", SamplePlans.UNKNOWN),
                SamplePlans.create(
                        "host.web",
                        SamplePlans.entries(
                                "ip",
                                SamplePlans.UNKNOWN,
                                "name",
                                Values.text("web"),
                                "password",
                                SamplePlans.SECRET)));

        assertThat(PlanJson.renderPlan(plan, Optional.empty())).isEqualTo("""
                        {"format_version":"1.2","skep_version":"VERSION","variables":{},\
                        "planned_values":{"outputs":{"ip":{"sensitive":false,"value":null}},"root_module":{"resources":[\
                        {"address":"host.web","mode":"managed","type":"host","name":"web",\
                        "values":{"name":"web","password":null},"sensitive_values":{"password":true}}]}},\
                        "resource_drift":[],"resource_changes":[\
                        {"address":"host.web","mode":"managed","type":"host","name":"web",\
                        "change":{"actions":["create"],"before":null,"after":{"name":"web","password":null},\
                        "after_unknown":{"ip":true},"before_sensitive":false,"after_sensitive":{"password":true}}}],\
                        "output_changes":{"ip":{"actions":["create"],"before":null,"after":null,"after_unknown":true,\
                        "before_sensitive":false,"after_sensitive":false}},\
                        "silent_hosts":[],"deferred_changes":[],"unselected_changes":[],\
                        "impact":{"drains":[],"undrained_restarts":[],"restart_causes":{},"hosts":[],"services":[],"services_complete":true,"unplaceable":[],"left_behind":[],"volumes":[],"quorum":null,"losses":[]},\
                        "releases":[],"warnings":[],"accepted_warnings":[],"applyable":true,"complete":true,"errored":false}""".replace("VERSION", SkepVersion.NUMBER));
    }

    @Test
    void renders_a_replacement_as_delete_and_create_with_its_paths() {
        Plan plan = SamplePlans.plan(new Change.Replace(
                Address.parse("host.w[1]"),
                SamplePlans.entries("name", Values.text("a")),
                SamplePlans.entries("name", Values.text("b")),
                List.of(new Difference("name", Values.text("a"), Values.text("b"), true)),
                false,
                Change.Cause.DIFFERENCES));

        assertThat(PlanJson.renderPlan(plan, Optional.empty()))
                .contains("\"index\":1,\"change\":{\"actions\":[\"delete\",\"create\"],\"before\":{\"name\":\"a\"}")
                .contains("\"replace_paths\":[\"name\"]")
                .contains(
                        "\"action_reason\":\"replace_because_cannot_update\",\"why\":\"cannot be changed in place: name\"");
    }

    @Test
    void names_the_dependency_that_causes_a_replacement() {
        assertThat(renderNodeReplacement(Change.Cause.NEEDS, replaced("host.b"), replaced("engine.b")))
                .contains("\"why\":\"its host is replaced\"");
    }

    @Test
    void does_not_list_a_dependency_among_the_attributes_that_cannot_change() {
        Difference name = new Difference("name", Values.text("a"), Values.text("b"), true);

        assertThat(renderNodeReplacement(Change.Cause.DIFFERENCES, name, replaced("host.b")))
                .contains("\"why\":\"cannot be changed in place: name\"");
    }

    private static Difference replaced(String dependency) {
        return new InducedBy(dependency, InducedBy.Event.REPLACED).at("needs").replacing();
    }

    private static String renderNodeReplacement(Change.Cause cause, Difference... differences) {
        Plan plan = SamplePlans.plan(new Change.Replace(
                Address.parse("node.b"),
                SamplePlans.entries("name", Values.text("a")),
                SamplePlans.entries("name", Values.text("b")),
                List.of(differences),
                false,
                cause));
        return PlanJson.renderPlan(plan, Optional.empty());
    }
}
