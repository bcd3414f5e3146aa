package io.skep.plans.fake;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.charset.StandardCharsets;

/** Sets every updatable attribute of a fake object. A null value removes the attribute. */
record ConfigureFake(
        Address address,
        Address target,
        @JsonProperty("called") String objectName,
        Entries spec) implements Step.Harmless {

    @Override
    public String title() {
        return "Dress " + address;
    }

    /** An object with the color {@code patient} only waits. */
    @Override
    public boolean isPassive() {
        return spec.get("color").equals(Values.text("patient"));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        FakeConnection fleet = FakeConnection.behind(context.connect(FakeFleet.HOST));
        Command command =
                Command.mutating("dress", objectName, context.ownership().lineage());
        fleet.run(command.withInput(
                fleet.encode(context.resolve(spec).with("name", Value.NOTHING)).getBytes(StandardCharsets.UTF_8)));
        return Entries.NONE;
    }
}
