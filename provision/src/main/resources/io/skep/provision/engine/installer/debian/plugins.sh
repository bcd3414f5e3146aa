# shellcheck shell=sh
# A plugin's package may depend on the engine of its own source, as Ubuntu's do, and is then removed with it. The function apt is defined.

plugins=

note_plugins() {
    for plugin in compose buildx; do
        if docker "$plugin" version > /dev/null 2>&1; then plugins="$plugins $plugin"; fi
    done
}

# restore_plugins SOURCE: installs that source's package of each noted plugin that is gone.
restore_plugins() {
    for plugin in $plugins; do
        ! docker "$plugin" version > /dev/null 2>&1 || continue
        case $1:$plugin in
        docker:*) successors=docker-$plugin-plugin ;;
        *:compose) successors='docker-compose-v2 docker-compose' ;;
        *) successors=docker-$plugin ;;
        esac
        for successor in $successors; do
            if [ -n "$(apt-cache madison "$successor")" ] && apt install --no-remove "$successor"; then break; fi
        done
        docker "$plugin" version > /dev/null 2>&1 || echo "note: docker $plugin is gone, because the new source has no package of it"
    done
}
