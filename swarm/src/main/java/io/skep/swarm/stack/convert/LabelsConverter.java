package io.skep.swarm.stack.convert;

import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.compose.ComposeReader;
import io.skep.swarm.compose.EnvFile;
import io.skep.swarm.compose.StackNames;
import io.skep.swarm.compose.yaml.YamlNode;
import java.util.List;
import java.util.Optional;

/** Labels of a service and of its containers, with those by which {@code docker stack} knows its own. */
final class LabelsConverter {

    private static final String IMAGE = "com.docker.stack.image";

    private LabelsConverter() {}

    static void lower(ComposeService written) {
        StackNames names = written.stack().names();
        SourceRange place = written.service().range();
        Entries own = names.labels(written.service().mapping("deploy").get("labels"));
        String image = written.service().text("image").orElse("");
        written.draft().put("labels", own.with(IMAGE, Values.text(image)), "deploy.labels", place);
        Entries container =
                fromFiles(written).overlaidWith(names.labels(written.service().get("labels")));
        written.draft().put("container_labels", container, "labels", place);
    }

    private static Entries fromFiles(ComposeService written) {
        Entries labels = Entries.NONE;
        Optional<YamlNode> files = written.service().get("label_file");
        for (YamlNode file : files.map(YamlNode::items).orElse(List.of())) {
            labels = labels.overlaidWith(written.stack()
                    .reading()
                    .variables(
                            YamlNode.text(file).orElse(""),
                            ComposeReader.EnvFormat.INTERPOLATION,
                            true,
                            written.stack().variables(),
                            _ -> Optional.empty(),
                            file.range())
                    .filter(parsed -> EnvironmentConverter.hidesSecrets(written, parsed.expanded(), file.range())
                            && EnvironmentConverter.hidesSecrets(written, parsed.inherited(), file.range()))
                    .map(EnvFile.Parsed::variables)
                    .map(Values::textEntries)
                    .orElse(Entries.NONE));
        }
        return labels;
    }
}
