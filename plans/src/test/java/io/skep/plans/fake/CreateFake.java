package io.skep.plans.fake;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.charset.StandardCharsets;

/** Creates a fake object with the configured size and no other attributes. */
record CreateFake(Address address, Address target, Entries spec) implements Step.Harmless {

    @Override
    public String title() {
        return "Make " + address;
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        FakeConnection fleet = FakeConnection.behind(context.connect(FakeFleet.HOST));
        fleet.recordStepId(address.toString(), context.stepId());
        Command command = Command.mutating(
                "make", FakeType.objectName(address, spec), context.ownership().lineage());
        Entries size = Entries.NONE.with("size", context.resolve(spec).get("size"));
        String id = fleet.run(command.withInput(fleet.encode(size).getBytes(StandardCharsets.UTF_8)))
                .stdout();
        return Entries.NONE.with("id", Values.text(id));
    }
}
