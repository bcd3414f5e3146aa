package io.skep.provision.archive;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.UserError;
import io.skep.plans.image.ImageArchive;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Builds an image archive with the configured command, unless the file already exists.
 *
 * @param rebuild whether to rebuild an existing archive that skep built
 */
record BuildArchive(
        Address address, Entries spec, @JsonProperty("anew") boolean rebuild)
        implements Step.Harmless, Step.OnResource {

    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    @Override
    public String title() {
        return "Build image archive " + ArchiveSpec.of(spec).displayPath();
    }

    @Override
    public Entries run(ApplyContext context) throws InterruptedException {
        Entries resolvedSpec = context.resolve(spec);
        ArchiveFile archive = ArchiveFile.of(context, address, resolvedSpec);
        if (archive.isComplete() && !(rebuild && archive.isManaged())) {
            return Entries.NONE;
        }
        List<String> args = ArchiveSpec.of(resolvedSpec).build().require();
        if (args.isEmpty()) {
            throw new UserError(address + ": " + archive.file()
                    + " does not exist. Create the file, or set \"build\" to a command that creates it.");
        }
        try {
            archive.startBuild();
            CommandResult result = buildProcess(args, context).run();
            if (!result.isSuccess()) {
                throw new UserError("%s: \"%s\" exited with status %d: %s"
                        .formatted(
                                address,
                                String.join(" ", args),
                                result.exitCode(),
                                result.stderr().strip()));
            }
            // Reading the archive fails if the command did not produce a valid one.
            ImageArchive.read(archive.file());
            archive.finishBuild();
        } catch (IOException e) {
            throw new UserError(
                    "%s: failed to build %s with \"%s\": %s"
                            .formatted(address, archive.file(), String.join(" ", args), e.getMessage()),
                    e);
        }
        return Entries.NONE;
    }

    private static LocalProcess buildProcess(List<String> args, ApplyContext context) {
        return new LocalProcess(
                args, Optional.of(context.directory()), Optional.empty(), TIMEOUT, context::relay, context::relay);
    }
}
