package io.skep.plans.files;

import io.skep.plans.core.config.source.GitSource;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Document;
import io.skep.plans.hcl.syntax.Documents;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Provides a topology's files for showing the lines that diagnostics refer to. Credentials in a
 * module source are hidden.
 *
 * <p>Finding the blocks that enclose a range requires parsing the files again, which is slow, so it is deferred until a
 * diagnostic is shown. This is done only for HCL, the only format in which blocks are visibly nested.
 */
public final class TopologySources implements Sources {
    private final List<SourceFile> files;
    private @Nullable Documents documents;

    public TopologySources(List<SourceFile> files) {
        this.files = List.copyOf(files);
    }

    /** Returns the files that a plan was created from. */
    public static Sources of(Plan plan) {
        return new TopologySources(plan.sources().entrySet().stream()
                .map(file -> new SourceFile(file.getKey().replaceFirst("^\\./", ""), file.getValue()))
                .toList());
    }

    @Override
    public Optional<SourceFile> file(String name) {
        return documents().file(name);
    }

    @Override
    public Optional<String> context(SourceRange range) {
        return documents().context(range);
    }

    private synchronized Documents documents() {
        Documents parsed = documents;
        if (parsed == null) {
            parsed = new Documents(files.stream()
                    .map(GitSource::withoutCredentials)
                    .map(TopologySources::parse)
                    .toList());
            documents = parsed;
        }
        return parsed;
    }

    private static Document parse(SourceFile file) {
        return file.name().matches(".*\\.(hcl|tf|tofu)")
                ? HclSyntax.parseHcl(file, new Diagnostics())
                : new Document(file, new Body(List.of(), List.of(), file.range(0, 0)));
    }
}
