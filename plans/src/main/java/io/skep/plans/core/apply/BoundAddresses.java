package io.skep.plans.core.apply;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.refresh.RefreshView;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.CloudId;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.plans.warning.ProgressLine;
import java.util.List;
import java.util.Optional;

/** Follows a cloud host to the address that a provider's resource gives it. An Elastic IP takes the former address away. */
record BoundAddresses(RefreshView view, JournalWriter journal) {
    /** Reads the hosts of a resource again if it binds an address, so that later steps reach them. */
    void follow(Address resource) throws InterruptedException {
        if (!Kinds.bindsAddress(resource.kind())) {
            return;
        }
        List<ResourceState> hosts = journal.resourceState(resource).stream()
                .flatMap(stored -> stored.dependencies().stream())
                .filter(dependency -> dependency.is(Kinds.HOST))
                .flatMap(host -> journal.resourceState(host).stream())
                .toList();
        for (ResourceState stored : hosts) {
            Entries outputs = view.outputs(stored.address());
            if (Values.textOf(outputs, CloudId.INSTANCE_ID.output()).isPresent()) {
                read(new RefreshTarget(stored.address(), Optional.empty(), Optional.of(stored.spec()), outputs));
            }
        }
    }

    private void read(RefreshTarget target) throws InterruptedException {
        Address host = target.address();
        Observed observed = view.context().types().of(host).read(view, target);
        if (observed instanceof Observed.Present(var _, Entries outputs)) {
            view.resourceOutputs().merge(host, outputs);
            journal.enqueue(List.of(new JournalEntry.Done(host + "/look", host, outputs)));
        } else if (observed instanceof Observed.Unreachable unreachable) {
            String warning = host + " may have a new address. " + unreachable.reason();
            view.report(ProgressLine.standaloneWarning(CHECK_SKIPPED.of(warning)));
        }
    }
}
