# Writes the commit of the checkout at ROOT to OUTPUT as C++, if it has changed. A source archive has no commit.
if(EXISTS ${ROOT}/.git)
  execute_process(COMMAND git -C ${ROOT} describe --always --abbrev=10 --exclude=* --dirty=+changes
    OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
endif()
file(CONFIGURE OUTPUT ${OUTPUT} CONTENT "namespace paxledger {\nconst char* BuildCommit() { return \"${commit}\"; }\n}\n")
