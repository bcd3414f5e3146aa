package io.skep.swarm.manager;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.Fleet;
import io.skep.swarm.cluster.LookOnly;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.fake.FakeEngine;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which manager the looks of one plan ask. */
class ManagersTest {

    private final Fleet fleet = new Fleet("a", "b", "c");
    private final ReadContext window = new LookOnly(fleet.world);
    private final List<String> answered = new ArrayList<>();

    @BeforeEach
    void one_look_was_answered() throws Exception {
        fleet.formed("a=manager", "b=manager", "c=manager");
        look();
    }

    @Test
    void further_looks_cost_their_own_request_and_no_other() throws Exception {
        int before = fleet.engine("a").requests().size();

        look();
        look();

        assertThat(fleet.engine("a").requests()).hasSize(before + 2);
    }

    @Test
    void where_that_manager_falls_silent_another_takes_over_and_stays() throws Exception {
        fleet.engine("a").silence();
        assertThat(look()).isInstanceOf(Observed.Present.class);
        fleet.engine("a").wake();
        look();

        assertThat(answered).containsExactly("a", "b", "b");
    }

    @Test
    void where_all_fall_silent_nothing_passes_for_absent() throws Exception {
        fleet.engines.values().forEach(FakeEngine::silence);

        assertThat(look()).isInstanceOf(Observed.Unreachable.class);
    }

    @Test
    void that_something_is_absent_is_believed_only_of_one_that_is_a_manager_now() throws Exception {
        fleet.world.run(fleet.role(Fleet.node("a"), "manager", "worker"));

        Observed seen = Managers.look(
                window,
                manager ->
                        manager.host().equals("a") ? new Observed.Absent() : new Observed.Present(Entries.NONE, Entries.NONE));

        assertThat(seen).isInstanceOf(Observed.Present.class);
    }

    private Observed look() throws InterruptedException {
        return Managers.look(window, manager -> {
            manager.list(ApiPath.to("/services"));
            answered.add(manager.host());
            return new Observed.Present(Entries.NONE, Entries.NONE);
        });
    }
}
