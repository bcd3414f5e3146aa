package io.skep.plans.fake;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;

/** Removes every attribute of a fake object except its size. */
record ResetFake(
        Address address,
        Address target,
        @JsonProperty("called") String objectName) implements Step.Harmless {

    @Override
    public String title() {
        return "Strip " + address;
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        FakeConnection fleet = FakeConnection.behind(context.connect(FakeFleet.HOST));
        Command command =
                Command.mutating("strip", objectName, context.ownership().lineage());
        fleet.run(command);
        return Entries.NONE;
    }
}
