package io.skep.provision.archive;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.io.IOException;

/** Deletes an image archive that skep built. An archive that existed before is left in place. */
record RemoveArchive(Address address, Entries spec) implements Step.Harmless, Step.OnResource {

    @Override
    public String title() {
        return "Remove image archive " + ArchiveSpec.of(spec).displayPath();
    }

    @Override
    public Entries run(ApplyContext context) {
        ArchiveFile archive = ArchiveFile.of(context, address, context.resolve(spec));
        try {
            archive.remove();
        } catch (IOException e) {
            throw new UserError(address + ": cannot remove " + archive.file() + ": " + e.getMessage(), e);
        }
        return Entries.NONE;
    }
}
