package io.skep.swarm.manager;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.cluster.ReadOnlyContext;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.fake.FakeEngine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which manager serves the reads of one plan, and the changes of an apply. */
class ManagersTest {

    private final Fleet fleet = new Fleet("a", "b", "c");
    private final ReadContext context = new ReadOnlyContext(fleet.context);
    private final List<String> servedBy = new ArrayList<>();

    @BeforeEach
    void form_a_swarm_and_read_once() throws Exception {
        fleet.formSwarm("a=manager", "b=manager", "c=manager");
        read();
    }

    @Test
    void later_reads_send_only_their_own_request() throws Exception {
        int before = fleet.engine("a").requests().size();

        read();
        read();

        assertThat(fleet.engine("a").requests()).hasSize(before + 2);
    }

    @Test
    void lists_each_kind_of_object_once() throws Exception {
        int before = fleet.engine("a").requests().size();
        for (int i = 0; i < 3; i++) {
            Managers.read(context, manager -> {
                manager.list(ApiPath.to("/services"));
                return new Observed.Present(Entries.NONE, Entries.NONE);
            });
        }
        assertThat(fleet.engine("a").requests()).hasSize(before + 1);
    }

    @Test
    void fails_over_to_another_manager_and_keeps_using_it() throws Exception {
        fleet.engine("a").silence();
        assertThat(read()).isInstanceOf(Observed.Present.class);
        fleet.engine("a").wake();
        read();

        assertThat(servedBy).containsExactly("a", "b", "b");
    }

    @Test
    void reports_unreachable_not_absent_when_no_manager_responds() throws Exception {
        fleet.engines.values().forEach(FakeEngine::silence);

        assertThat(read()).isInstanceOf(Observed.Unreachable.class);
    }

    @Test
    void trusts_an_absent_result_only_from_a_current_manager() throws Exception {
        fleet.context.run(fleet.role(Fleet.node("a"), "manager", "worker"));

        Observed observed = Managers.read(
                context,
                manager -> manager.host().equals("a")
                        ? new Observed.Absent()
                        : new Observed.Present(Entries.NONE, Entries.NONE));

        assertThat(observed).isInstanceOf(Observed.Present.class);
    }

    @Test
    void reads_and_changes_go_to_the_newest_engine_that_responds() throws Exception {
        Map.of("a", "1.45", "b", "1.51", "c", "1.55")
                .forEach((host, api) -> fleet.context.addOutputs(
                        Fleet.node(host).engine(), Entries.NONE.with("api_version", Values.text(api))));

        assertThat(Managers.execute(fleet.context, EngineApi::host)).isEqualTo("c");
        assertThat(Managers.require(context).orElseThrow().host().label()).isEqualTo("c");
        fleet.engine("c").silence();
        assertThat(Managers.require(context).orElseThrow().host().label()).isEqualTo("b");
        assertThat(Managers.execute(fleet.context, EngineApi::host)).isEqualTo("b");
    }

    private Observed read() throws InterruptedException {
        return Managers.read(context, manager -> {
            manager.find(ApiPath.to("/swarm"));
            servedBy.add(manager.host());
            return new Observed.Present(Entries.NONE, Entries.NONE);
        });
    }
}
