# Writes the source OUT, which defines parley::version from NUMBER and the commit of SOURCE.
# A copy of the sources without git gets the commit from the variable PARLEY_COMMIT.
# The file is left alone while it is right, so that nothing is linked again.

set(COMMIT $ENV{PARLEY_COMMIT})
if(NOT COMMIT AND EXISTS ${SOURCE}/.git)
  execute_process(COMMAND git -C ${SOURCE} rev-parse --short=8 HEAD
                  OUTPUT_VARIABLE COMMIT OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
endif()
if(COMMIT)
  string(APPEND NUMBER +${COMMIT})
endif()
file(CONFIGURE OUTPUT ${OUT} CONTENT [[
#include "tools/cli/version.hpp"

const char* const parley::version = "@NUMBER@";
]] @ONLY)
