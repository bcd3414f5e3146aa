#!/bin/sh
# Makes the lab ready: a Docker Engine that answers and the image builder. Safe to run again: says nothing and takes
# a moment when all is there. Ends with 0 when the lab is ready; otherwise with 1, and says on stderr what to type.
# usage: lab-setup.sh [engine|image-builder]     only one of the two
set -u
. "$(dirname "$0")/setup.sh"
[ "${1:-engine}" != engine ] || ready_engine
[ "${1:-image-builder}" != image-builder ] || ready_image_builder
